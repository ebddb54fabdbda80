import { Link } from '../router'
import { PageHeader } from './common'

export function NotFoundPage() {
  return (
    <>
      <PageHeader title="Page not found" pageKey="not-found" />
      <p>
        <Link to={{ page: 'list' }}>Back to addons</Link>
      </p>
    </>
  )
}
