const form = document.querySelector('form')
const signIn = document.querySelector('#sign-in')
const error = document.querySelector('#error')

// On its own host, the console is at the root, and zae's proxy turns the user's session into a token.
const ownHost = location.pathname === '/'

// Otherwise it shares the portal's origin. The portal's sign-in library keeps the session in this tab's
// sessionStorage.
function accessToken() {
  const key = Object.keys(sessionStorage).find((name) => name.startsWith(`oidc.user:${form.dataset.issuer}:`))
  return key && JSON.parse(sessionStorage.getItem(key)).access_token
}

async function addNote() {
  // The portal serves shared consoles read-only, so there a note is posted to the addon's API path.
  const url = ownHost ? 'api/notes' : `../../../api/portal/apps/${form.dataset.service}/api/notes`
  const credentials = ownHost ? {} : { Authorization: `Bearer ${accessToken() ?? ''}` }
  const response = await fetch(url, {
    method: 'POST',
    headers: { ...credentials, 'Content-Type': 'application/json' },
    body: JSON.stringify({ text: form.elements.text.value }),
  })
  if (response.ok) {
    form.reset()
    location.reload()
    return
  }
  if (ownHost && response.status === 401) {
    throw new Error('you are not signed in; reload the page')
  }
  signIn.hidden = response.status !== 401
  const body = await response.json().catch(() => ({}))
  throw new Error(response.status === 401 ? 'you are not signed in' : (body.error ?? `HTTP ${response.status}`))
}

if (form) {
  addEventListener('pageshow', () => { signIn.hidden = ownHost || Boolean(accessToken()) })
  form.addEventListener('submit', (event) => {
    event.preventDefault()
    const button = form.querySelector('button')
    button.disabled = true
    addNote()
      .catch((cause) => { error.textContent = `The note was not added: ${cause.message}` })
      .finally(() => { button.disabled = false })
  })
}
