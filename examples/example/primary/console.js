// The portal serves consoles read-only, so a note is posted to the addon's API path with the user's token.
const form = document.querySelector('form')
const signIn = document.querySelector('#sign-in')
const error = document.querySelector('#error')

// A console shares the portal's origin. The portal's sign-in library keeps the session in this tab's sessionStorage.
function accessToken() {
  const key = Object.keys(sessionStorage).find((name) => name.startsWith(`oidc.user:${form.dataset.issuer}:`))
  return key && JSON.parse(sessionStorage.getItem(key)).access_token
}

async function addNote() {
  const response = await fetch(`../../../api/portal/apps/${form.dataset.service}/api/notes`, {
    method: 'POST',
    headers: { Authorization: `Bearer ${accessToken() ?? ''}`, 'Content-Type': 'application/json' },
    body: JSON.stringify({ text: form.elements.text.value }),
  })
  if (response.ok) {
    form.reset()
    location.reload()
    return
  }
  signIn.hidden = response.status !== 401
  const body = await response.json().catch(() => ({}))
  throw new Error(response.status === 401 ? 'you are not signed in' : (body.error ?? `HTTP ${response.status}`))
}

if (form) {
  addEventListener('pageshow', () => { signIn.hidden = Boolean(accessToken()) })
  form.addEventListener('submit', (event) => {
    event.preventDefault()
    const button = form.querySelector('button')
    button.disabled = true
    addNote()
      .catch((cause) => { error.textContent = `The note was not added: ${cause.message}` })
      .finally(() => { button.disabled = false })
  })
}
