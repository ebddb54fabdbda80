import { useId, useRef } from 'react'
import { signedInAgain } from '../api/auth-events'
import type { Api } from '../api/client'
import type { ApiError } from '../api/problem'
import type { Tile } from '../api/types'
import { openLink } from '../auth/addon-host'
import { useFetch } from '../flow/watch'
import { Link, usePage } from '../router'
import { Layout } from '../shell'
import { Badge, Button, Fold, Icon, Notice, useEvent } from '../ui'
import { AppIcon } from '../ui/app-icon'
import { capitalize, sanitize } from '../ui/text'
import { Loaded } from './loaded'
import { OwnPasswords } from './passwords'
import { OwnSignIns } from './sign-ins'
import './home.css'

/** Why a user was redirected here from the settings, and the address that they requested. */
export interface Denied {
  error: ApiError
  address: string
}

interface Props {
  api: Api
  userName: string
  denied: Denied | undefined
  onSignOut: () => void
  onSwitchUser: (address: string) => void
}

/** Shows any signed-in user the tiles that they may open. */
export default function HomePage({ api, userName, denied, onSignOut, onSwitchUser }: Props) {
  const tiles = useFetch(api.tiles)
  const passwords = useFetch(api.passwords)
  const { doc: me, reload: reloadMe } = useFetch(api.me)
  const reload = () => {
    tiles.reload()
    passwords.reload()
    reloadMe()
  }
  useEvent(window, signedInAgain, reload)
  useEvent(document, 'visibilitychange', () => {
    if (!document.hidden) reload()
  })
  const heading = useRef<HTMLHeadingElement>(null)
  usePage('Home', heading, 'home')
  const hasSettings = me?.isAdmin === true || me?.isViewer === true

  const nav = (
    <>
      <span className="brand">
        <Icon name="puzzle" />
        <span>Applications</span>
      </span>
      {hasSettings ? (
        <nav aria-label="pages" className="tabs home-tabs">
          <Link to={{ page: 'home' }} aria-current="true">
            Home
          </Link>
          <Link to={{ page: 'list' }}>Settings</Link>
        </nav>
      ) : null}
    </>
  )
  return (
    <Layout nav={nav} userName={userName} onSignOut={onSignOut}>
      <h1 ref={heading} tabIndex={-1}>
        Home
      </h1>
      {denied && !hasSettings ? (
        <Notice title="You do not have access to the settings">
          <p>Ask an admin for access, or sign in with another account.</p>
          <Fold plain title="Details for admins">
            <p>{capitalize(denied.error.message)}</p>
            {denied.error.hint ? <p className="soft">{capitalize(denied.error.hint)}</p> : null}
          </Fold>
          <div className="row">
            <Button small onClick={() => onSwitchUser(denied.address)}>
              Sign in as another user
            </Button>
          </div>
        </Notice>
      ) : null}
      <Loaded from={{ ...tiles, reload }}>
        {(doc) => (doc.tiles.length === 0 ? <Empty isAdmin={me?.isAdmin === true} /> : <Spaces tiles={doc.tiles} />)}
      </Loaded>
      <OwnPasswords api={api} from={passwords} />
      {me?.signIn || me?.hasPassword ? <OwnSignIns api={api} hasPassword={me.hasPassword === true} /> : null}
    </Layout>
  )
}

function Empty({ isAdmin }: { isAdmin: boolean }) {
  return (
    <div className="card empty">
      <div className="card-body stack">
        <span className="mark" aria-hidden="true">
          <Icon name="puzzle" />
        </span>
        <h2>No applications yet</h2>
        <p className="soft">
          {isAdmin
            ? 'An addon appears here when it is ready and its access rule admits you.'
            : 'Ask an admin to add an application or to grant you access to one.'}
        </p>
        {isAdmin ? (
          <Link className="button primary" to={{ page: 'add' }}>
            <Icon name="plus" />
            Add an addon
          </Link>
        ) : null}
      </div>
    </div>
  )
}

/** Groups tiles by space, in the server's order. */
function Spaces({ tiles }: { tiles: Tile[] }) {
  const keys = [...new Set(tiles.map((tile) => tile.space?.key))]
  return keys.map((key) => {
    const members = tiles.filter((tile) => tile.space?.key === key)
    const title = sanitize(members[0]?.space?.title || key || 'Applications')
    return (
      <section key={key ?? ''} className="stack" aria-label={title}>
        {key === undefined && keys.length === 1 ? null : <h2>{title}</h2>}
        <ul className="tiles">
          {members.map((tile) => (
            <TileCard key={`${tile.app}/${tile.key}`} tile={tile} />
          ))}
        </ul>
      </section>
    )
  })
}

function TileCard({ tile }: { tile: Tile }) {
  const description = useId()
  const title = sanitize(tile.title || tile.app)
  const href = openLink(tile.app, tile.target)
  return (
    <li className="card tile">
      <AppIcon name={tile.icon} title={title} />
      <div>
        {href ? (
          <a className="tile-title" href={href} aria-describedby={description}>
            {title}
          </a>
        ) : (
          <span className="tile-title">{title}</span>
        )}
        <p
          id={description}
          className={href ? 'small soft tile-description' : 'small warn-text'}
          title={sanitize(tile.description ?? '')}
        >
          {href ? sanitize(tile.description ?? '') : 'This tile has an invalid address'}
        </p>
        {tile.down ? (
          <Badge plain tone="warn">
            Not available
          </Badge>
        ) : null}
      </div>
    </li>
  )
}
