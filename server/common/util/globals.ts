/**
 * The one table of the globals of JavaScript and Node.js. Every analysis of the user's code asks it, and whatever it
 * does not list is harmless for none of them. A test compares it with the newest Node.js.
 */

/** What a call does. */
type Conduct =
  /** It only computes from its arguments. */
  | 'computes'
  /** It changes its first argument. */
  | 'writes'
  | 'prints'
  /** It reads the time, which a check takes from the model. */
  | 'reads the clock'
  /** Its results differ from call to call in another way. */
  | 'varies'
  /** It may do anything, now or later. */
  | 'acts'

/** The columns: for what a global is harmless. */
interface Uses {
  /** A cell that names it may run while its author types. */
  readonly typing?: true
  /** The results of a cell that names it may be cached. */
  readonly caching?: true
  /** A cell that calls it may be skipped: it changes nothing, and calls only the functions that are its arguments. */
  readonly skipping?: true
  /** A dry run goes on after a call. It `calls` the function itself if the arguments are known primitives. */
  readonly dryRun?: 'calls' | 'passes'
  /** It cannot take a member out of an object, so a proof sees all reads of a predicate that names it. */
  readonly proving?: true
  /** It throws if it cannot write to a frozen object, does not tell that one is frozen, and makes no binary data. */
  readonly freezing?: true
}

export interface GlobalTraits extends Uses {
  readonly conduct: Conduct
}

/** The paths of some members of each owner. */
const members = (owners: string, keys: string): string =>
  owners
    .split(/\s+/)
    .flatMap((owner) => keys.split(/\s+/).map((key) => `${owner}.${key}`))
    .join(' ')

const closed = { typing: true, caching: true } as const
const skipping = true
const freezing = true

const otherErrors = 'AggregateError EvalError ReferenceError SuppressedError SyntaxError URIError'
const typedArrays = `BigInt64Array BigUint64Array Float16Array Float32Array Float64Array Int8Array Int16Array Int32Array
  Uint8Array Uint8ClampedArray Uint16Array Uint32Array`
const temporalClasses = members(
  'Temporal',
  'Duration Instant PlainDate PlainDateTime PlainMonthDay PlainTime PlainYearMonth ZonedDateTime',
)

/** `typing` and `proving` are asked of globals, and not of their members. A path that ends in `*` covers all below it. */
const table: readonly (readonly [Conduct, Uses, ...paths: string[]])[] = [
  ['computes', { ...closed, skipping, freezing, dryRun: 'calls', proving: true }, 'Boolean Number String'],
  ['computes', { ...closed, skipping, freezing, proving: true }, 'Array Infinity Map Math Set'],
  [
    'computes',
    { ...closed, skipping, freezing, dryRun: 'calls' },
    'BigInt Error RangeError TypeError URL decodeURI decodeURIComponent encodeURI encodeURIComponent parseFloat parseInt',
    members('JSON', 'parse'),
    members('Number', 'isFinite isInteger isNaN isSafeInteger'),
    members('Object', 'entries keys values'),
    members(
      'Math',
      `abs acos acosh asin asinh atan atan2 atanh cbrt ceil clz32 cos cosh exp expm1 f16round floor fround hypot imul log
      log10 log1p log2 max min pow round sign sin sinh sqrt sumPrecise tan tanh trunc`,
    ),
  ],
  [
    'computes',
    { ...closed, skipping, freezing, dryRun: 'passes' },
    'Array.isArray JSON.stringify URLSearchParams structuredClone',
  ],
  ['computes', { ...closed, skipping }, 'TextEncoder'],
  [
    'computes',
    { ...closed, skipping, freezing },
    'RegExp Symbol TextDecoder WeakMap WeakSet atob btoa escape isFinite isNaN unescape',
    otherErrors,
    'Array.of Date.UTC Date.parse Object.fromEntries Temporal.Now.timeZoneId',
    members('JSON', 'isRawJSON rawJSON'),
    members('Number', 'parseFloat parseInt'),
    members('String', 'fromCharCode fromCodePoint raw'),
    temporalClasses,
    members(temporalClasses, 'compare from'),
    members('Temporal.Instant', 'fromEpochMilliseconds fromEpochNanoseconds'),
  ],
  [
    'computes',
    { ...closed, freezing },
    'Array.from DOMException Map.groupBy NaN Number.NaN RegExp.escape',
    members('BigInt', 'asIntN asUintN'),
    members('Object', 'create freeze groupBy hasOwn is'),
    members(
      'Symbol',
      `asyncDispose asyncIterator dispose for hasInstance isConcatSpreadable iterator keyFor match matchAll replace
      search species split toPrimitive toStringTag unscopables`,
    ),
  ],
  [
    'computes',
    closed,
    'ArrayBuffer Buffer DataView Iterator JSON Object Proxy QuotaExceededError Reflect URLPattern',
    'console undefined',
    typedArrays,
    members(typedArrays, 'from of'),
    members('Uint8Array', 'fromBase64 fromHex'),
    'ArrayBuffer.isView Proxy.revocable',
    members(
      'Buffer',
      `alloc allocUnsafe allocUnsafeSlow byteLength compare concat copyBytesFrom from isBuffer isEncoding of poolSize
      stringLength`,
    ),
    members(`Error RangeError TypeError ${otherErrors}`, 'captureStackTrace isError'),
    members('Iterator', 'concat from'),
    members(
      'Object',
      `getOwnPropertyDescriptor getOwnPropertyDescriptors getOwnPropertyNames getOwnPropertySymbols getPrototypeOf
      isExtensible isFrozen isSealed preventExtensions seal`,
    ),
    members(
      'Reflect',
      'apply construct get getOwnPropertyDescriptor getPrototypeOf has isExtensible ownKeys preventExtensions',
    ),
    members('URL', 'canParse parse revokeObjectURL'),
  ],
  // These have members that depend on the time, the locale or the garbage collector.
  ['computes', { typing: true }, 'Intl Temporal Temporal.Now WeakRef crypto performance'],
  [
    'computes',
    {},
    'Function.prototype Function.prototype.* global globalThis process process.cwd process.env process.env.*',
    members(
      'Intl',
      `Collator DateTimeFormat DisplayNames DurationFormat ListFormat Locale NumberFormat PluralRules RelativeTimeFormat
      Segmenter getCanonicalLocales supportedValuesOf`,
    ),
    members(
      members(
        'Intl',
        `Collator DateTimeFormat DisplayNames DurationFormat ListFormat NumberFormat PluralRules RelativeTimeFormat
        Segmenter`,
      ),
      'supportedLocalesOf',
    ),
    // In a check, it gives an id of the node's sequence.
    'URL.createObjectURL',
  ],
  ['writes', { freezing }, members('Object', 'assign defineProperties defineProperty setPrototypeOf')],
  ['writes', {}, members('Reflect', 'defineProperty deleteProperty set setPrototypeOf')],
  [
    'prints',
    { skipping, freezing, dryRun: 'passes' },
    members(
      'console',
      `assert clear count countReset debug dir dirxml error group groupCollapsed groupEnd info log profile profileEnd
      table time timeEnd timeLog timeStamp trace warn`,
    ),
  ],
  ['prints', {}, 'process.stderr.write process.stdout.write'],
  [
    'reads the clock',
    { typing: true, skipping, freezing },
    'Date Date.now performance.now',
    members('Temporal.Now', 'instant plainDateISO plainDateTimeISO plainTimeISO zonedDateTimeISO'),
  ],
  ['varies', { skipping, freezing }, 'Math.random crypto.randomUUID process.hrtime process.hrtime.bigint'],
  ['varies', {}, 'crypto.getRandomValues'],
  // Handlers use these, and they reach nothing outside of the process.
  ['acts', closed, 'AbortController AbortSignal Promise clearTimeout queueMicrotask setTimeout'],
  ['acts', { skipping }, members('Promise', 'all allSettled any race reject resolve try withResolvers')],
  ['acts', { caching: true }, 'clearInterval setInterval'],
  // The rest is harmless for nothing. It is listed so that the test can tell what is new.
  [
    'acts',
    {},
    `AsyncDisposableStack Atomics Blob BroadcastChannel ByteLengthQueuingStrategy CloseEvent CompressionStream
    CountQueuingStrategy Crypto CryptoKey CustomEvent DecompressionStream DisposableStack ErrorEvent Event EventTarget
    File FinalizationRegistry FormData Function Headers MessageChannel MessageEvent MessagePort Navigator Performance
    PerformanceEntry PerformanceMark PerformanceMeasure PerformanceObserver PerformanceObserverEntryList
    PerformanceResourceTiming ReadableByteStreamController ReadableStream ReadableStreamBYOBReader
    ReadableStreamBYOBRequest ReadableStreamDefaultController ReadableStreamDefaultReader Request Response
    SharedArrayBuffer Storage SubtleCrypto TextDecoderStream TextEncoderStream TransformStream
    TransformStreamDefaultController WebAssembly WebSocket WritableStream WritableStreamDefaultController
    WritableStreamDefaultWriter clearImmediate eval fetch localStorage navigator sessionStorage setImmediate`,
    'Array.fromAsync Error.prepareStackTrace Error.stackTraceLimit crypto.subtle',
    members('RegExp', 'input lastMatch lastParen leftContext rightContext'),
    members('console', 'Console context createTask'),
    members(
      'performance',
      `clearMarks clearMeasures clearResourceTimings eventLoopUtilization getEntries getEntriesByName getEntriesByType
      mark markResourceTiming measure nodeTiming onresourcetimingbufferfull setResourceTimingBufferSize timeOrigin
      timerify toJSON`,
    ),
    members(
      'process',
      `abort addUncaughtExceptionCaptureCallback allowedNodeEnvironmentFlags arch argv argv0 assert availableMemory binding
      chdir config constrainedMemory cpuUsage debugPort dlopen domain emitWarning execArgv execPath execve exit exitCode
      features finalization getActiveResourcesInfo getBuiltinModule getegid geteuid getgid getgroups getuid
      hasUncaughtExceptionCaptureCallback initgroups kill loadEnvFile mainModule memoryUsage moduleLoadList nextTick
      openStdin pid platform ppid reallyExit ref release report resourceUsage setSourceMapsEnabled
      setUncaughtExceptionCaptureCallback setegid seteuid setgid setgroups setuid sourceMapsEnabled stderr stdin stdout
      threadCpuUsage title umask unref uptime version versions`,
    ),
  ],
]

const rows = new Map(
  table.flatMap(([conduct, uses, ...paths]) => {
    const traits: GlobalTraits = { conduct, ...uses }
    return paths.flatMap((text) => text.split(/\s+/)).map((path) => [path, traits] as const)
  }),
)

/** The row of a global or of a member of one, such as `Math.max`; `undefined` if the table does not classify it. */
export function rowOf(path: string): GlobalTraits | undefined {
  const row = rows.get(path) ?? rows.get(path.replace(/^(\w+\.\w+)\..*/s, '$1.*'))
  if (row) return row
  // Constants and the methods of instances need no rows. What a method does to its object is the caller's concern.
  const [, owner = ''] = /^(.+?)\.(?:prototype|[A-Z][A-Z\d_]*)(?:\.|$)/.exec(path) ?? []
  return rows.has(owner) ? { conduct: rows.get(owner)?.conduct === 'acts' ? 'acts' : 'computes' } : undefined
}

export const traitsOf = (path: string): GlobalTraits => rowOf(path) ?? { conduct: 'acts' }

/** The globals that do not simply act: the table says what they or their members do. */
export const knownGlobals: ReadonlySet<string> = new Set(
  [...rows]
    .filter(([path, { conduct }]) => conduct !== 'acts' || path.includes('.'))
    .map(([path]) => path.split('.')[0]),
)
