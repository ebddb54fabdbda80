import { useCallback, useState } from 'react'
import type { User } from '../api/types'
import { useAction } from '../flow/action'
import { useDebounced, useFetch } from '../flow/watch'
import { useServices } from '../services'
import { Ago, Button, Card, Notice, Table, TextInput, useNow } from '../ui'
import { capitalize, sanitize } from '../ui/text'
import { ErrorNotice, PageHeader } from './common'
import { AddPersonDialog } from './invite'
import { Loaded } from './loaded'
import { labelOf, PersonDialog, statusOf } from './person'
import { rolesText } from './roles'

const pageSize = 50

/** Lists the people who have signed in, and lets an admin end their access or choose their names. */
export default function PeoplePage() {
  const [typed, setTyped] = useState('')
  const search = useDebounced(typed.trim())
  return (
    <>
      <PageHeader title="People" pageKey="people" sub="Everyone who has signed in or was added." />
      <div className="narrow">
        <TextInput
          type="search"
          label="Search"
          placeholder="Name or email address"
          value={typed}
          onChange={(e) => setTyped(e.target.value)}
        />
      </div>
      <People key={search} search={search} />
    </>
  )
}

function People({ search }: { search: string }) {
  const { api } = useServices()
  const now = useNow(15_000)
  const [offset, setOffset] = useState(0)
  const [managed, setManaged] = useState<User>()
  const { run, error } = useAction()
  const [adding, setAdding] = useState(false)
  const list = useFetch(
    useCallback(
      (signal: AbortSignal) =>
        api.users({ search, limit: String(pageSize), ...(offset ? { offset: String(offset) } : {}) }, signal),
      [api, search, offset],
    ),
  )
  const own = list.doc ?? {}
  const columns = {
    Name: labelOf,
    Email: (user: User) => sanitize(user.email ?? '–') + (user.emailWithheld ? ' (withheld)' : ''),
    Status: statusOf,
    Roles: (user: User) => rolesText(user.roles, own),
    'Last sign-in': (user: User) => (user.verifiedAt ? <Ago at={user.verifiedAt} now={now} /> : '–'),
    Actions: (user: User) => (
      <Button small aria-label={`Manage ${labelOf(user)}`} onClick={() => run(api.user(user.id), setManaged)}>
        Manage
      </Button>
    ),
  }
  return (
    <Loaded from={list}>
      {({ users, next, warning, bundled }) => (
        <>
          {warning ? <Notice kind="warn" title={capitalize(warning)} /> : null}
          {error ? <ErrorNotice error={error} /> : null}
          <Card
            foot={
              <div className="row">
                {offset ? (
                  <Button onClick={() => setOffset(offset - pageSize)}>Previous</Button>
                ) : (
                  <Button onClick={list.reload}>Refresh</Button>
                )}
                {next ? <Button onClick={() => setOffset(next)}>Next</Button> : null}
                {bundled ? (
                  <Button variant="primary" onClick={() => setAdding(true)}>
                    Add a person
                  </Button>
                ) : (
                  <span className="soft">Add people and set roles at your identity provider.</span>
                )}
              </div>
            }
          >
            {users.length > 0 ? (
              <Table label="People" rows={users} rowKey={(user) => user.id} columns={columns} />
            ) : (
              <p className="soft">No people found</p>
            )}
            {users.some((user) => user.status === 'new') ? (
              <p className="small soft">
                A person is New until they first open an application, which assigns their name.
              </p>
            ) : null}
          </Card>
          {adding ? (
            <AddPersonDialog
              own={own}
              onClose={() => {
                setAdding(false)
                list.reload()
              }}
            />
          ) : null}
          {managed ? (
            <PersonDialog own={own} user={managed} onChanged={list.reload} onClose={() => setManaged(undefined)} />
          ) : null}
        </>
      )}
    </Loaded>
  )
}
