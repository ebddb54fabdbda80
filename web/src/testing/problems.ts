import type { HealthProblem } from '../api/types'

/** Returns an entry for FakeServer.problems. */
export function healthProblem(kind: string, name: string, parts: Partial<HealthProblem> = {}): HealthProblem {
  return {
    id: `${kind}-failed/${name}`,
    kind: `${kind}-failed`,
    severity: 'warning',
    object: { kind, name },
    since: '2026-01-02T03:04:05Z',
    summary: `${kind} ${name} has failed`,
    next: { text: 'Read the status', command: `zae ${kind} status ${name}`, view: 'status', printsStatus: true },
    ...parts,
  }
}
