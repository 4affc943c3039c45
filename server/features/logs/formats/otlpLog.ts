/**
 * Reads spans and log records of OpenTelemetry in the JSON of OTLP: one document, or one in each line as the collector
 * writes them. A service is a host. If the parent or a link of a span is at another host, the span has received
 * something from that host. A span may also be the operation of a client.
 */

import { checkEntries } from '../../../common/exchange/logs/limits.js'
import { LogError, parsed } from '../../../common/exchange/logs/logError.js'
import { parseLogJson } from '../../../common/exchange/logs/logJson.js'
import { entryOfOperation, operationEventIn } from '../../../common/exchange/logs/operations.js'
import { dateOf } from '../../../common/exchange/logs/times.js'
import { readWords, usesWords } from '../../../common/exchange/logs/words.js'
import { entryAttribute } from '../../../common/exchange/otlp.js'
import type { LogEntry, LoggedTime, OperationEvent } from '../../../common/report/log.js'
import type { JsonValue } from '../../../common/util/json.js'
import { isObject } from '../../../common/wording/values.js'
import { causalOrder } from './order.js'

interface Recorded {
  readonly place: string
  readonly host: string
  /** `undefined` if the time of the record is unknown. */
  readonly nanoseconds: bigint | undefined
  /** End of a span; `undefined` if it is unknown. */
  readonly end?: bigint | undefined
  readonly hasFailed?: boolean
  readonly id?: string
  /** Ids of the spans that come before the record. */
  readonly after: readonly string[]
  readonly name: string
  readonly attributes: { readonly [name: string]: JsonValue }
}

/** OpenTelemetry signals that are skipped, because they describe no individual events. */
const passedOver = ['resourceMetrics', 'resourceProfiles']

export const isOtlp = (value: unknown): boolean =>
  isObject(value) && ['resourceSpans', 'resourceLogs', ...passedOver].some((signal) => signal in value)

/** A document of OTLP, with the line on which it begins. */
export interface OtlpDocument {
  readonly value: unknown
  readonly line: number
}

/** Instances of each service. */
export type Instances = Map<string, Set<string>>

/**
 * @param growing instances of the services in the documents before these, if the log grows. Places then always have a
 * line, and times count from 1970.
 * @throws LogError with the place, if a document is no OTLP, or if there are no spans and no log records
 */
export function otlpEntriesIn(documents: readonly OtlpDocument[], file: string, growing?: Instances): LogEntry[] {
  const hostOf = hostsOf(documents, growing)
  const recorded = documents.flatMap(({ value, line }) =>
    recordsIn(value, file, documents.length > 1 || growing ? `line ${line}, ` : '', hostOf),
  )
  if (recorded.length === 0 && !growing) throw new LogError(file, '', 'the file has no spans and no log records.')
  checkEntries(recorded.length, file)
  const byTime = inOrderOfTime(recorded)
  const spans = new Map(byTime.flatMap(({ id }, index) => (id === undefined ? [] : [[id, index]])))
  const causes = byTime.map(({ after, id }) => after.flatMap((span) => (span === id ? [] : (spans.get(span) ?? []))))
  const order = causalOrder(byTime.length, (entry) => causes[entry])
  if (!order) throw new LogError(file, '', 'some spans are parents of themselves.')
  const placeOf = new Map(order.map((record, index) => [record, index]))
  const start = byTime.find(({ nanoseconds }) => nanoseconds !== undefined)?.nanoseconds ?? 0n
  const loggedTime = (moment: bigint | undefined): LoggedTime | undefined =>
    moment === undefined ? undefined : growing ? dateOf(moment) : { time: Number(moment - start) / 1e6 }
  return order.map((index) => {
    const { host, place, name, attributes, nanoseconds, end, hasFailed = false } = byTime[index]
    const remoteCauses = causes[index]
      .filter((cause) => byTime[cause].host !== host)
      .map((cause) => placeOf.get(cause)!)
    const time = loggedTime(nanoseconds)
    const { [entryAttribute]: entry, ...fields } = attributes
    const words = typeof entry === 'string' ? parsed(entry, file) : undefined
    // The attribute holds only our own words, so there `ok`, `fail` and `info` always end an operation.
    const event = isObject(words) && operationEventIn(words, new Set([String(words.process).normalize()]))
    if (event) return { place, ...entryOfOperation({ ...event, ...time }), causes: remoteCauses, ...time }
    const described = { text: name, fields, causes: remoteCauses, ...time }
    if (isObject(words) && usesWords(words)) return { place, ...readWords(words as Attributes), ...described }
    const operations = operationOf({ host, place, attributes, hasFailed, start: time, end: loggedTime(end) }, file)
    return { place, host, ...described, seen: {}, ...(operations && { operations }) }
  })
}

/**
 * Sorts records by time. A record without a time stays after its host's previous record or, if there is none, before
 * its host's next record.
 */
function inOrderOfTime(recorded: readonly Recorded[]): Recorded[] {
  const moments = recorded.map(({ nanoseconds }) => nanoseconds)
  const fill = (indices: Iterable<number>) => {
    const last = new Map<string, bigint>()
    for (const index of indices) {
      const { host } = recorded[index]
      moments[index] ??= last.get(host)
      if (moments[index] !== undefined) last.set(host, moments[index])
    }
  }
  fill(recorded.keys())
  fill([...recorded.keys()].reverse())
  return recorded
    .map((record, index) => ({ record, index, moment: moments[index] ?? 0n }))
    .sort((a, b) => (a.moment < b.moment ? -1 : a.moment > b.moment ? 1 : a.index - b.index))
    .map(({ record }) => record)
}

/**
 * Creates a function that names the host of a resource: by its service; by the instance if several instances share the
 * name of the service; by the host's name if the resource has no service.
 */
function hostsOf(documents: readonly OtlpDocument[], instances: Instances = new Map()): (of: Attributes) => string {
  for (const { value } of documents) {
    for (const resource of resourcesIn(value)) {
      const { name, instance } = serviceIn(resource)
      if (name && instance) instances.set(name, (instances.get(name) ?? new Set()).add(instance))
    }
  }
  return (attributes) => {
    const { name, instance } = serviceIn(attributes)
    const isShared = (instances.get(name)?.size ?? 0) > 1
    return (isShared ? instance : name) || name || instance || textOf(attributes['host.name'])
  }
}

type Attributes = { readonly [name: string]: JsonValue }

const serviceIn = (attributes: Attributes) => ({
  name: textOf(attributes['service.name']),
  instance: textOf(attributes['service.instance.id']),
})

function resourcesIn(document: unknown): Attributes[] {
  if (!isObject(document)) return []
  return [document.resourceSpans, document.resourceLogs].flatMap((resources) =>
    Array.isArray(resources) ? resources.map(resourceAttributes) : [],
  )
}

const resourceAttributes = (resource: unknown): Attributes =>
  attributesOf(isObject(resource) && isObject(resource.resource) ? resource.resource.attributes : [])

function recordsIn(value: unknown, file: string, line: string, hostOf: (of: Attributes) => string): Recorded[] {
  const wrong = (what: string) => new LogError(file, line.replace(/, $/, ''), `this is not valid OTLP: ${what}.`)
  if (!isObject(value) || !isOtlp(value)) throw wrong('a document needs resourceSpans or resourceLogs')
  let count = 0
  return (['resourceSpans', 'resourceLogs'] as const).flatMap((resources) =>
    listOf(value[resources], wrong, resources).flatMap((resource) => {
      const host = hostOf(resourceAttributes(resource))
      const [scopes, records] = resources === 'resourceSpans' ? ['scopeSpans', 'spans'] : ['scopeLogs', 'logRecords']
      return listOf(resource[scopes], wrong, scopes).flatMap((scope) =>
        listOf(scope[records], wrong, records).map((record) => {
          count++
          return resources === 'resourceSpans'
            ? spanOf(record, host, `${line}span ${count}`, wrong)
            : logOf(record, host, `${line}record ${count}`, wrong)
        }),
      )
    }),
  )
}

type Wrong = (what: string) => LogError

function spanOf(span: Fields, host: string, place: string, wrong: Wrong): Recorded {
  const { name, startTimeUnixNano, endTimeUnixNano, attributes, links, status } = span
  const id = identityOf(span.spanId)
  if (id === undefined) throw wrong(`${place} has no spanId`)
  const before = [
    span.parentSpanId,
    ...(Array.isArray(links) ? links.map((link) => isObject(link) && link.spanId) : []),
  ]
  return {
    place,
    host,
    id,
    after: before.flatMap((other) => identityOf(other) ?? []),
    name: textOf(name),
    nanoseconds: timeOf({ startTimeUnixNano }, place, wrong),
    // 0 means that the span has not ended.
    end: timeOf({ endTimeUnixNano }, place, wrong) || undefined,
    hasFailed: isObject(status) && (status.code === 2 || status.code === 'STATUS_CODE_ERROR'),
    attributes: attributesOf(attributes),
  }
}

function logOf(record: Fields, host: string, place: string, wrong: Wrong): Recorded {
  const { timeUnixNano, observedTimeUnixNano, body, eventName } = record
  const attributes = attributesOf(record.attributes)
  return {
    place,
    host,
    // 0 means that the time is unknown.
    nanoseconds: timeOf({ timeUnixNano }, place, wrong) || timeOf({ observedTimeUnixNano }, place, wrong) || undefined,
    after: [identityOf(record.spanId) ?? []].flat(),
    name: textOf(isObject(body) ? anyValue(body) : body) || textOf(eventName) || textOf(attributes['event.name']),
    attributes,
  }
}

function listOf(value: unknown, wrong: Wrong, name: string): readonly Fields[] {
  if (value === undefined || value === null) return []
  if (!Array.isArray(value) || !value.every(isObject)) throw wrong(`${name} must be a list of objects`)
  return value
}

/** Ids are hexadecimal digits of either case, so they are compared in lower case. */
const identityOf = (value: unknown): string | undefined =>
  typeof value === 'string' && value !== '' ? value.toLowerCase() : undefined

/** Time in a field, in nanoseconds; `undefined` if the field is missing. */
function timeOf(field: Fields, place: string, wrong: Wrong): bigint | undefined {
  const [[name, value]] = Object.entries(field)
  if (value === undefined || value === null) return undefined
  const nanoseconds = numberOf(value)
  if (nanoseconds === undefined || nanoseconds < 0n)
    throw wrong(`${name} of ${place} is ${JSON.stringify(value)}, which is not a number of nanoseconds`)
  return nanoseconds
}

/**
 * Names of the attributes for the operation, its result and its client. Strings in the first two are parsed as JSON.
 */
const attributeNames = { operation: 'protocol.operation', result: 'protocol.result', process: 'protocol.process' }

export interface OperationSpan extends Pick<Recorded, 'host' | 'place' | 'attributes'> {
  readonly start: LoggedTime | undefined
  readonly end: LoggedTime | undefined
  /** True if the span failed, in which case the operation may or may not have taken effect. */
  readonly hasFailed: boolean
}

/**
 * Reads a client operation from a span: the span's start is the invocation, and its end is the response.
 * @returns `undefined` if the span is no operation @throws LogError if an attribute is no JSON
 */
function operationOf(span: OperationSpan, file: string): readonly OperationEvent[] | undefined {
  const { host, attributes, start, end, hasFailed } = span
  if (!(attributeNames.operation in attributes)) return undefined
  const process = textOf(attributes[attributeNames.process]) || host
  const call = { process, ...start, type: 'invoke' as const, operation: valueIn(attributeNames.operation, span, file) }
  if (hasFailed || end === undefined) return [call]
  const hasResult = attributeNames.result in attributes
  const result = hasResult && { result: valueIn(attributeNames.result, span, file) }
  return [call, { process, ...end, type: 'respond', ...result }]
}

function valueIn(name: string, { attributes, place }: OperationSpan, file: string): JsonValue {
  const value = attributes[name]
  if (typeof value !== 'string') return value
  try {
    return parseLogJson(value) as JsonValue
  } catch {
    throw new LogError(
      file,
      place,
      `${name} is ${JSON.stringify(value)}, which is not JSON. A text needs quotes: "\\"${value}\\"".`,
    )
  }
}

type Fields = Readonly<Record<string, unknown>>

/**
 * A whole number of 64 bits, written as text, as a JSON number, or in two halves of 32 bits.
 * `undefined` if the value is none of these.
 */
function numberOf(value: unknown): bigint | undefined {
  if (typeof value === 'string') return /^-?\d+$/.test(value) ? BigInt(value) : undefined
  if (typeof value === 'number') return Number.isInteger(value) ? BigInt(value) : undefined
  if (isObject(value) && '$bigint' in value) return numberOf(value.$bigint)
  if (!isObject(value) || !Number.isInteger(value.low) || !Number.isInteger(value.high)) return undefined
  return (BigInt(value.high as number) << 32n) | BigInt.asUintN(32, BigInt(value.low as number))
}

/** Attributes by name. */
function attributesOf(value: unknown): { readonly [name: string]: JsonValue } {
  if (!Array.isArray(value)) return {}
  const pairs = value.flatMap((each) =>
    isObject(each) && typeof each.key === 'string' && isObject(each.value)
      ? [[each.key, anyValue(each.value)] as const]
      : [],
  )
  return Object.fromEntries(pairs)
}

/** Converts an `AnyValue` of OTLP to a plain value. */
function anyValue(value: Fields): JsonValue {
  if ('intValue' in value) {
    const whole = numberOf(value.intValue)
    if (whole === undefined) return value.intValue as JsonValue
    const number = Number(whole)
    return Number.isSafeInteger(number) ? number : { $bigint: String(whole) }
  }
  if (isObject(value.arrayValue)) {
    const { values } = value.arrayValue
    return Array.isArray(values) ? values.filter(isObject).map(anyValue) : []
  }
  if (isObject(value.kvlistValue)) return attributesOf(value.kvlistValue.values)
  if (isObject(value.doubleValue)) return Number(value.doubleValue.$bigint)
  return (value.stringValue ?? value.boolValue ?? value.doubleValue ?? value.bytesValue ?? null) as JsonValue
}

/** Text of a value in one line; `''` if there is no value. */
const textOf = (value: unknown): string =>
  value === undefined || value === null
    ? ''
    : typeof value === 'string'
      ? value
      : (Object(value).$bigint ?? JSON.stringify(value))
