import { screen, within } from '@testing-library/react'
import { describe, expect, it } from 'vitest'
import type { ScheduledJob } from '../../api/types'
import { FakeServer, json } from '../../testing/fake-server'
import { click, visit } from '../../testing/visit'

const report: ScheduledJob = {
  name: 'report',
  schedule: '30 1 * * *',
  timeZone: 'Europe/Zurich',
  nextRunTime: '2999-01-02T00:30:00Z',
}

async function show(schedule: ScheduledJob) {
  const instance = new FakeServer()
  instance.put('shop', { phase: 'Ready', schedules: [schedule] })
  instance.always('POST /addon-charts/shop/rerun', () => json({ name: 'shop', workloads: ['report'] }))
  visit(instance, { page: 'addon', name: 'shop' })
  const row = (await screen.findByText('Job report')).closest('li')
  if (!row) throw new Error('the Job has no row')
  return { instance, row }
}

describe('a scheduled Job', () => {
  it('shows its last and its next run, and runs on request', async () => {
    const failedRun = {
      name: 'report-1',
      state: 'Failed',
      reason: 'DeadlineExceeded',
      finishTime: '2026-01-02T00:31:00Z',
    } as const
    const { instance, row } = await show({ ...report, lastRun: failedRun, failedRun })
    expect(row.textContent).toMatch(/Failed.*30 1 \* \* \* \(Europe\/Zurich\)\. Next run .*2999.*DeadlineExceeded/)

    await click('Rerun report')
    expect(within(screen.getByRole('dialog')).getByText(/The Job runs now/)).toBeTruthy()
    await click('Rerun')
    await screen.findByText('Rerun of report requested')
    expect(instance.requests.find((r) => r.path.endsWith('/rerun'))?.body).toEqual({ job: 'report' })
  })

  it('shows why it is suspended, and cannot be rerun during a run', async () => {
    const { row } = await show({ ...report, suspendedFor: 'Backup', lastRun: { name: 'report-1', state: 'Running' } })
    expect(row.textContent).toMatch(/Running.*Suspended for a backup.*The Job has not finished/)
  })
})
