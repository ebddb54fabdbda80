import { Component, type ReactNode } from 'react'
import { PageHeader } from './pages/common'
import { Button, Notice } from './ui'
import { backToList } from './pages/common'

/** Contains render errors and failed lazy imports, which happen when the server is down or was upgraded. */
export class ErrorBoundary extends Component<{ children: ReactNode }, { failed: boolean }> {
  override state = { failed: false }

  static getDerivedStateFromError() {
    return { failed: true }
  }

  override render() {
    if (!this.state.failed) return this.props.children
    return (
      <>
        <PageHeader title="Something went wrong" pageKey="not-loaded" back={backToList} />
        <Notice kind="bad" live title="This page failed to load">
          <p className="soft">The server may be unavailable, or may have been upgraded.</p>
          <div className="row">
            <Button small icon="again" onClick={() => window.location.reload()}>
              Reload
            </Button>
          </div>
        </Notice>
      </>
    )
  }
}
