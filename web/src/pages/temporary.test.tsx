import { fireEvent, screen } from '@testing-library/react'
import { beforeEach, describe, expect, it } from 'vitest'
import { fakeClock } from '../testing/clock'
import { FakeServer, json } from '../testing/fake-server'
import { click, visit, waitForPage } from '../testing/visit'

let instance: FakeServer

beforeEach(fakeClock)
beforeEach(() => {
  instance = new FakeServer()
  instance.put('branch', { temporary: true, backups: {} })
})

describe('a temporary addon', () => {
  it('is marked in the list', async () => {
    const addon = { name: 'branch', temporary: true, suspended: false, registered: true, components: [] }
    instance.always('GET /addons', () => json({ addons: [addon] }))
    visit(instance, { page: 'list' })
    expect((await screen.findByText('Temporary')).closest('li')?.textContent).toContain('branch')
  })

  it('offers no backup', async () => {
    visit(instance, { page: 'addon', name: 'branch' })
    await screen.findByText(/^Not backed up; any deletion deletes its data/)
    expect(screen.getByText('None, because the addon is temporary')).toBeTruthy()
    expect(screen.queryByRole('button', { name: 'Back up now' })).toBeNull()
  })

  it('is removed with its services, and keeps nothing', async () => {
    instance.always('GET /addon-charts/branch/removal', () =>
      json({
        name: 'branch',
        generation: 1,
        temporary: true,
        objects: [],
        pvcs: ['data'],
        valuesSecrets: [],
        rows: [],
        deletedServices: ['postgres/branch'],
        impact: {
          keepData: false,
          losesVolumes: true,
          losesKeys: true,
          secretInputs: [],
          generatedValues: ['key'],
          keptSecrets: [],
        },
      }),
    )
    visit(instance, { page: 'remove', name: 'branch' })
    const service = await screen.findByRole('link', { name: 'postgres/branch' })
    expect(service.closest('li')?.textContent).toContain('it is deleted with the addon')
    expect(screen.queryByLabelText(/^Keep /)).toBeNull()

    fireEvent.change(screen.getByLabelText(/Type "branch"/), { target: { value: 'branch' } })
    await click('Remove branch')
    await waitForPage('Addons')
    expect(instance.writes()).toEqual([['DELETE /addon-charts/branch?keepValues=false&generation=1', undefined]])
  })
})
