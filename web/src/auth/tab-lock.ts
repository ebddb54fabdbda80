const key = 'zae.tab'

/** Long enough for an unloading document to release the lock on a busy device. Only duplicates wait it out. */
const lockTimeoutMs = 3000

/**
 * Detects duplicated tabs. Duplicating copies sessionStorage, including the single-use refresh token. Each tab
 * holds a Web Lock on its stored ID, so a tab that finds the lock taken is a duplicate.
 */
export class TabLock {
  private free: (() => void) | undefined

  constructor(private readonly store: Storage) {}

  /** Resolves to true if the stored session belongs to this tab. */
  claim(): Promise<boolean> {
    if (this.free) return Promise.resolve(true)
    const name = this.store.getItem(key)
    return name === null ? this.assignNewId() : this.hold(name)
  }

  assignNewId(): Promise<boolean> {
    this.release()
    const name = Array.from(crypto.getRandomValues(new Uint8Array(12)), (b) => b.toString(16).padStart(2, '0')).join('')
    this.store.setItem(key, name)
    return this.hold(name)
  }

  /** Releases the lock for this tab's next document. */
  release() {
    this.free?.()
    this.free = undefined
  }

  forget() {
    this.release()
    this.store.removeItem(key)
  }

  private async hold(name: string): Promise<boolean> {
    // Web Locks are missing only in insecure contexts, where sign-in cannot work anyway.
    if (!(navigator as Partial<Navigator>).locks) return true
    // The timeout starts only once the lock is known to be taken, since a busy browser is slow to grant even a free one.
    if (await this.request(name, { ifAvailable: true })) return true
    const wait = new AbortController()
    const timer = setTimeout(() => wait.abort(), lockTimeoutMs)
    return this.request(name, { signal: wait.signal }).finally(() => clearTimeout(timer))
  }

  private request(name: string, options: LockOptions): Promise<boolean> {
    return new Promise((done) => {
      const keep = async (lock: Lock | null) => {
        done(lock !== null)
        if (lock) await new Promise<void>((free) => (this.free = free))
      }
      navigator.locks.request(`${key}.${name}`, options, keep).catch(() => done(false))
    })
  }
}
