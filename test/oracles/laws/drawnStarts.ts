/** Starts that are drawn prove nothing, and show only runs that a search of all starts would show. */
import assert from 'node:assert/strict'
import { createMachine } from 'xstate'
import { oneOf, type Protocol, protocol } from '../../../protocols/model/index.js'
import type { CheckReport, PropertyReport } from '../../../server/common/report/report.js'
import { maxStarts } from '../../../server/engine/semantics/choices/everyOutcome.js'
import { assertReplays } from './counterexamples.js'
import { protocolSpec } from './random/drawProtocols.js'
import { definitionOf, type ProtocolSpec } from './random/protocols.js'
import { assertNothingHidden, checked, deniesRun, type Law } from './support/law.js'

const bystander = createMachine({ context: ({ input }) => ({ seat: input }) })
const count = 3
const tooManySeats = Math.floor(maxStarts ** (1 / count)) + 1

/** Nothing reads a bystander's seat, so the number of seats changes only the number of starts. */
function withBystanders(spec: ProtocolSpec, seats: number): Protocol {
  const definition = definitionOf(spec)
  const watcher = { machine: bystander, count, input: () => oneOf(...Array(seats).keys()) }
  return protocol({ ...definition, nodes: { ...definition.nodes, watcher } } as never)
}

/** The only denial that needs no search: a state to which no transition leads. The listed starts must confirm it. */
function assertFromStructure(name: string, { kind, text, exceptions = [] }: PropertyReport, listed: CheckReport): void {
  const message = `"${name}": ${text}`
  assert.equal(kind, 'noUnreachableState', message)
  assert.match(text, /^(\S+ never enters (?:(?!\. ).)+\. No transition leads there\. ?)+$/, message)
  if (!listed.statistics.complete) return
  for (const state of exceptions) assert.ok(listed.properties[name]!.exceptions?.includes(state), message)
}

export const drawnStarts: Law = {
  protocols: protocolSpec,
  async verify({ spec }) {
    const listed = await checked(withBystanders(spec, 1))
    const crowded = withBystanders(spec, tooManySeats)
    const drawn = listed && (await checked(crowded, { states: 1000 }))
    if (!listed || !drawn) return undefined
    assert.equal(drawn.established?.mishaps, undefined, 'a sample of the starts has no exact scope')
    assertNothingHidden(drawn, listed, 'when all starts are listed')
    const properties = Object.entries(drawn.properties)
    for (const [name, property] of properties) if (deniesRun(property)) assertFromStructure(name, property, listed)
    const traces = properties.flatMap(([, { trace }]) => trace ?? [])
    for (const trace of traces) await assertReplays(trace, crowded)
    return traces.length > 0 ? 'a run' : 'no proof'
  },
}
