/** Law 2 for a check of several protocols: each row has the verdicts of its single check, and so has its error. */
import assert from 'node:assert/strict'
import { mapValues } from 'es-toolkit'
import type { CheckTable } from '../../../server/common/report/checkTable.js'
import type { CheckReport } from '../../../server/common/report/report.js'
import { check, checkRows, rowsOf } from '../../../server/engine/checker/index.js'
import { protocolSpec } from './random/drawProtocols.js'
import { type ProtocolSpec, protocolOf } from './random/protocols.js'
import { checked, type Law, limits, unlessRefused } from './support/law.js'

/** The design, the design without its first property, and the design without one rule of its first role. */
function variantsOf(spec: ProtocolSpec, choice: number): ProtocolSpec[] {
  const [{ machine, ...role }, ...others] = spec.roles
  const rules = machine.rules.filter((_, index) => index !== choice % machine.rules.length)
  return [
    spec,
    { ...spec, properties: spec.properties.slice(1) },
    { ...spec, roles: [{ ...role, machine: { ...machine, rules } }, ...others] },
  ]
}

const verdictsOf = (report: CheckReport | undefined) =>
  report &&
  mapValues(report.properties, ({ verdict, asExpected, mayBeVacuous, trace }) => ({
    verdict,
    asExpected,
    mayBeVacuous,
    steps: trace?.steps.map(({ text }) => text),
  }))

export const tableRows: Law = {
  protocols: protocolSpec,
  async verify({ spec, choice }) {
    const protocols = await unlessRefused(async () =>
      variantsOf(spec, choice).map((each, index) => protocolOf(each).with({ name: `Row ${index}` })),
    )
    if (!protocols) return undefined
    const [name] = Object.keys(protocols[0].properties)
    const expect = name === undefined ? {} : { [name]: 'violated' as const }
    const rows = rowsOf(protocols, { ...limits, expect: { 'Row 0': expect } })
    // Each check has begun before the table asks for it, so that the rows overlap as long ones do.
    const overlapping = choice % 2 === 0 ? rows.map((row) => check(row.protocol, row.options)) : []
    for (const each of overlapping) each.catch(() => {})
    let table: CheckTable | undefined
    await unlessRefused(() =>
      checkRows(
        rows,
        (row, index) => overlapping[index] ?? check(row.protocol, row.options),
        (now) => (table = now),
      ),
    )
    for (const [index, protocol] of protocols.entries()) {
      const { report, error } = table!.rows[index]
      const single = await checked(protocol, index === 0 ? { expect } : {})
      assert.deepEqual(verdictsOf(report), verdictsOf(single), `${protocol.name}: ${error ?? 'other verdicts'}`)
    }
    if (table!.rows.every(({ error }) => error)) return undefined
    return overlapping.length > 0 ? 'overlapping rows' : 'rows in turn'
  },
}
