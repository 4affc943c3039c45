/**
 * Validates ITF and OTLP files with their JSON schemas (ADR-015 of Apalache, and trace.proto of OpenTelemetry in its
 * JSON encoding), and with the rules of both texts that no schema can express.
 */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { Ajv2020 } from 'ajv/dist/2020.js'
import * as fc from 'fast-check'
import { tracesOfReport } from '../../../../server/common/editor/outputTraces.js'
import { written } from '../../../../server/common/exchange/formats.js'
import type { CheckReport } from '../../../../server/common/report/report.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { anyTrace, checked } from './traces.js'

const folder = fileURLToPath(new URL('../../../../../test/server/common/exchange/schemas/', import.meta.url))
const ajv = new Ajv2020({ strict: true, strictTypes: false })

/**
 * Makes a function that returns the errors of a value; `undefined` if there are none.
 *
 * @param name name of the schema's file
 */
function judgeOf(name: string): (value: unknown) => string | undefined {
  const validate = ajv.compile(JSON.parse(readFileSync(`${folder}${name}.schema.json`, 'utf8')))
  return (value) => (validate(value) ? undefined : ajv.errorsText(validate.errors))
}
const itfSchema = judgeOf('itf')
const otlpSchema = judgeOf('otlpTraces')

/**
 * Errors of an ITF file. Each state must have a value for every variable and for nothing else, and the loop must begin
 * in one of the states.
 */
function itf(file: unknown): string | undefined {
  const wrong = itfSchema(file)
  if (wrong) return wrong
  const { vars, states, loop = 0 } = file as { vars: string[]; states: object[]; loop?: number }
  if (loop >= states.length) return `the loop begins in state ${loop} of ${states.length}`
  const expected = [...vars].sort().join()
  const names = states.map((state) =>
    Object.keys(state)
      .filter((name) => name !== '#meta')
      .sort()
      .join(),
  )
  const at = names.findIndex((each) => each !== expected)
  return at < 0 ? undefined : `state ${at} has ${names[at]}, and the variables are ${expected}`
}

interface Attributed {
  readonly attributes?: readonly { readonly key: string }[]
}
interface Span extends Attributed {
  readonly traceId: string
  readonly spanId: string
  readonly parentSpanId?: string
  readonly startTimeUnixNano: string
  readonly endTimeUnixNano: string
}
interface Resource {
  readonly resource?: Attributed
  readonly scopeSpans: readonly { readonly scope?: Attributed; readonly spans: readonly Span[] }[]
}

/**
 * Errors of an OTLP file. Keys of attributes and ids of spans must be unique, a parent must be in the same trace and
 * must not begin later, and no span may end before it begins.
 */
function otlp(file: unknown): string | undefined {
  const wrong = otlpSchema(file)
  if (wrong) return wrong
  const { resourceSpans } = file as { resourceSpans: Resource[] }
  const scopes = resourceSpans.flatMap(({ scopeSpans }) => scopeSpans)
  const spans = scopes.flatMap((each) => each.spans)
  const attributed = [...resourceSpans.map(({ resource }) => resource), ...scopes.map(({ scope }) => scope), ...spans]
  for (const { attributes = [] } of attributed.filter((each) => each !== undefined)) {
    if (new Set(attributes.map(({ key }) => key)).size < attributes.length) return 'keys of attributes are not unique'
  }
  const known = new Map(spans.map((span) => [`${span.traceId} ${span.spanId}`, span]))
  if (known.size < spans.length) return 'identities of spans are not unique'
  return spans
    .map(({ traceId, spanId, parentSpanId, startTimeUnixNano: start, endTimeUnixNano: end }) => {
      if (BigInt(end) < BigInt(start)) return `${spanId} ends before it begins`
      if (!parentSpanId) return undefined
      const parent = known.get(`${traceId} ${parentSpanId}`)
      if (!parent) return `nobody is ${parentSpanId}, the parent of ${spanId}`
      return BigInt(parent.startTimeUnixNano) > BigInt(start) ? `${spanId} begins before its parent` : undefined
    })
    .find(Boolean)
}

test('every exported ITF and OTLP file fits its schema', async () => {
  const around = { viewer: () => '', charts: {}, text: () => '', picture: () => '' }
  const report = (await checked()) as CheckReport
  const judge = (trace: Trace) => {
    for (const [format, schema] of [['itf', itf] as const, ['otlp', otlp] as const]) {
      const file = JSON.parse(written({ report, property: trace.property, trace }, format, around))
      assert.equal(schema(file), undefined, format)
    }
  }
  for (const { trace } of tracesOfReport(report)) judge(trace)
  await fc.assert(fc.property(anyTrace, judge), { seed: 1, numRuns: 50 })
})

test('the schemas refuse wrong files', () => {
  assert.match(itf({ vars: ['x'], states: [{ x: 1.5 }] })!, /data\/states\/0\/x/)
  assert.match(itf({ vars: ['x'], states: [{ x: { '#set': [], y: 1 } }] })!, /data\/states\/0\/x/)
  assert.match(itf({ vars: ['x'], states: [{ x: { '#map': [[1]] } }] })!, /data\/states\/0\/x/)
  assert.match(itf({ vars: ['x'], states: [{ x: 1 }, {}] })!, /state 1 has , and the variables are x/)
  assert.match(itf({ vars: ['x'], states: [{ x: 1 }], loop: 1 })!, /the loop begins in state 1 of 1/)
  const span = { traceId: 'a'.repeat(32), spanId: 'b'.repeat(16), name: 'x', kind: 1 }
  const timed = { ...span, startTimeUnixNano: '1', endTimeUnixNano: '2' }
  const fileOf = (...spans: object[]) => ({ resourceSpans: [{ scopeSpans: [{ spans }] }] })
  assert.equal(otlp(fileOf(timed)), undefined)
  assert.match(otlp(fileOf(span))!, /must have required property 'startTimeUnixNano'/)
  assert.match(otlp(fileOf({ ...timed, traceId: '0'.repeat(32) }))!, /traceId must match pattern/)
  assert.match(otlp(fileOf({ ...timed, start_time: 1 }))!, /must NOT have additional properties/)
  assert.match(otlp(fileOf(timed, timed))!, /identities of spans are not unique/)
  assert.match(otlp(fileOf({ ...timed, parentSpanId: 'c'.repeat(16) }))!, /nobody is c+, the parent/)
})
