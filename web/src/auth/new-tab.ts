import {
  InMemoryWebStorage,
  UserManager,
  WebStorageStateStore,
  type INavigator,
  type SigninRedirectArgs,
  type User,
  type UserManagerSettings,
} from 'oidc-client-ts'

/** Carries authorization responses between tabs. A code is useless without its verifier, which is never shared. */
const channelName = 'zae.sign-in'

/** How long the callback tab waits for the original tab to accept a response. */
export const forwardTimeoutMs = 3000

interface Message {
  /** The callback URL, including the authorization response. */
  back?: string
  /** Acknowledges the response with this OAuth state. */
  taken?: string
}

/**
 * Reauthenticates in a new tab so that this page keeps its state. The new tab forwards the authorization code to
 * this one, which alone holds the PKCE verifier.
 */
export class NewTabSignIn {
  private readonly manager: UserManager
  private readonly pendingStates = new Set<string>()
  private channel: BroadcastChannel | undefined
  private tab: Window | undefined

  constructor(
    settings: UserManagerSettings,
    private readonly done: (user: User | undefined) => void,
  ) {
    const tabNavigator: INavigator = {
      prepare: () =>
        Promise.resolve({
          navigate: ({ url, state }) => {
            if (state) this.pendingStates.add(state)
            this.tab?.location.replace(url)
            return Promise.resolve({ url })
          },
          close: () => this.tab?.close(),
        }),
      callback: () => Promise.resolve(),
    }
    this.manager = new UserManager(
      { ...settings, stateStore: new WebStorageStateStore({ store: new InMemoryWebStorage() }) },
      tabNavigator,
    )
  }

  /** Must be called from a click handler, or the browser blocks the tab. */
  async open(request: SigninRedirectArgs): Promise<'open' | 'blocked' | 'failed'> {
    if (typeof BroadcastChannel === 'undefined') return 'blocked'
    const tab = window.open('about:blank', '_blank')
    if (!tab) return 'blocked'
    tab.opener = null
    this.tab = tab
    if (!this.channel) {
      this.channel = new BroadcastChannel(channelName)
      this.channel.onmessage = (e) => void this.onMessage(e.data as Message)
    }
    try {
      await this.manager.signinRedirect(request)
      return 'open'
    } catch {
      return 'failed'
    }
  }

  private async onMessage(message: Message) {
    const state = message.back === undefined ? undefined : stateOf(message.back)
    if (message.back === undefined || state === undefined || !this.pendingStates.delete(state)) return
    this.channel?.postMessage({ taken: state } satisfies Message)
    let user: User | undefined
    try {
      user = await this.manager.signinRedirectCallback(message.back)
    } catch {
      user = undefined
    }
    if (user) this.close()
    this.done(user)
  }

  close() {
    this.pendingStates.clear()
    this.channel?.close()
    this.channel = undefined
  }
}

/** Forwards an authorization response to the tab that requested it. Resolves to false if no tab accepts it. */
export function forwardResponse(back: string): Promise<boolean> {
  const state = stateOf(back)
  if (state === undefined || typeof BroadcastChannel === 'undefined') return Promise.resolve(false)
  return new Promise((done) => {
    const channel = new BroadcastChannel(channelName)
    const end = (taken: boolean) => {
      clearTimeout(timer)
      channel.close()
      done(taken)
    }
    const timer = setTimeout(() => end(false), forwardTimeoutMs)
    channel.onmessage = (e) => {
      if ((e.data as Message).taken === state) end(true)
    }
    channel.postMessage({ back } satisfies Message)
  })
}

function stateOf(back: string): string | undefined {
  try {
    return new URL(back).searchParams.get('state') ?? undefined
  } catch {
    return undefined
  }
}
