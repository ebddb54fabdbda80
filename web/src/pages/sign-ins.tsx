import type { Api } from '../api/client'
import type { SignIn } from '../api/types'
import { useRequest } from '../flow/request'
import { useFetch } from '../flow/watch'
import { pathOf } from '../router'
import { Ago, Button, Card, Table, useNow } from '../ui'
import { ErrorNotice } from './common'
import { Loaded } from './loaded'

export function SignInTable({
  signIns,
  busy,
  onEnd,
}: {
  signIns: SignIn[]
  busy: string | undefined
  onEnd: (signIn: SignIn) => void
}) {
  const now = useNow(15_000)
  const columns = {
    Device: (s: SignIn) => s.device,
    Started: (s: SignIn) => <Ago at={s.startedAt} now={now} />,
    Used: (s: SignIn) => <Ago at={s.usedAt} now={now} />,
    Actions: (s: SignIn) =>
      s.current ? (
        'This browser'
      ) : (
        <Button small disabledReason={busy} aria-label={`End the sign-in of ${s.device}`} onClick={() => onEnd(s)}>
          End
        </Button>
      ),
  }
  return signIns.length > 0 ? <Table label="Sign-ins" rows={signIns} rowKey={(s) => s.id} columns={columns} /> : null
}

/** Lets a user end their sign-ins on other devices, and change their password at the bundled provider. */
export function OwnSignIns({ api, hasPassword }: { api: Api; hasPassword: boolean }) {
  const list = useFetch(api.signIns)
  const { run, busy, error } = useRequest()
  return (
    <Card title="Your devices">
      <div className="stack">
        <Loaded from={list}>
          {({ signIns }) => (
            <SignInTable signIns={signIns} busy={busy} onEnd={({ id }) => run(api.endSignIn(id).then(list.reload))} />
          )}
        </Loaded>
        {error ? <ErrorNotice error={error} /> : null}
        {hasPassword ? (
          <div className="row">
            <a className="button" href={`${pathOf({ page: 'password' })}?login=1`}>
              Change your password
            </a>
          </div>
        ) : null}
      </div>
    </Card>
  )
}
