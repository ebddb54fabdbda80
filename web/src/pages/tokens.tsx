import { useState } from 'react'
import type { Token } from '../api/types'
import { useAction } from '../flow/action'
import { useFetch } from '../flow/watch'
import { useServices } from '../services'
import { Ago, Button, Card, Dialog, Facts, Table, useNow } from '../ui'
import { capitalize, sanitize } from '../ui/text'
import { ErrorNotice, PageHeader } from './common'
import { CreateTokenDialog } from './create-token'
import { Loaded } from './loaded'
import { roleOf, usageColumns } from './token-table'

/** Lists, creates and revokes the API tokens of scripts. */
export default function TokensPage() {
  const list = useFetch(useServices().api.tokens)
  const now = useNow(15_000)
  const [dialog, setDialog] = useState<Token | 'create'>()
  const close = () => {
    setDialog(undefined)
    list.reload()
  }
  const columns = {
    Name: (t: Token) => (
      <>
        {t.name}
        <p className="faint mono">{t.id}</p>
        {t.problem ? <p className="small warn-text">{capitalize(t.problem)}</p> : null}
      </>
    ),
    Owner: (t: Token) => sanitize(t.owner),
    ...usageColumns(now),
    Created: (t: Token) => <Ago at={t.createdAt} now={now} />,
    Expires: (t: Token) => new Date(t.expiresAt).toLocaleDateString(),
    Actions: (t: Token) => (
      <Button small aria-label={`Revoke ${t.name} (${t.id})`} onClick={() => setDialog(t)}>
        Revoke
      </Button>
    ),
  }
  return (
    <>
      <PageHeader
        title="API tokens"
        pageKey="tokens"
        sub="Scripts pass a token in ZAE_TOKEN. It never has more permissions than the admin who created it."
      >
        {list.doc ? (
          <Button variant="primary" icon="plus" onClick={() => setDialog('create')}>
            Create a token
          </Button>
        ) : null}
      </PageHeader>
      <Loaded from={list}>
        {({ tokens }) => (
          <Card>
            {tokens.length > 0 ? (
              <Table label="API tokens" rows={tokens} rowKey={(t) => t.id} columns={columns} />
            ) : (
              <p className="soft">No tokens yet</p>
            )}
          </Card>
        )}
      </Loaded>
      {dialog === 'create' ? <CreateTokenDialog onClose={close} /> : null}
      {typeof dialog === 'object' ? <RevokeDialog token={dialog} onClose={close} /> : null}
    </>
  )
}

function RevokeDialog({ token, onClose }: { token: Token; onClose: () => void }) {
  const { api } = useServices()
  const { run, error, disabledReason: busy } = useAction(token.name)
  const action = (
    <Button variant="danger" disabledReason={busy} onClick={() => run(api.revokeToken(token.id), onClose)}>
      Revoke
    </Button>
  )
  return (
    <Dialog title={`Revoke ${token.name}?`} busy={busy} onClose={onClose} actions={action}>
      <p>Scripts that use it stop working.</p>
      <Facts
        facts={{
          ID: <code>{token.id}</code>,
          Owner: sanitize(token.owner),
          Role: roleOf(token),
          Created: new Date(token.createdAt).toLocaleString(),
          Used: token.usedAt ? new Date(token.usedAt).toLocaleString() : 'Never',
        }}
      />
      {error ? <ErrorNotice error={error} /> : null}
    </Dialog>
  )
}
