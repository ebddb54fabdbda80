import { Link } from '../router'
import { Head } from './parts'

export function Nowhere() {
  return (
    <>
      <Head title="Page not found" pageKey="not-found" />
      <p>
        <Link to={{ page: 'list' }}>Back to addons</Link>
      </p>
    </>
  )
}
