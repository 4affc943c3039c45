/**
 * Writes results as SARIF 2.1.0, which code scanning of GitHub and others reads:
 * https://docs.oasis-open.org/sarif/sarif/v2.1.0/sarif-v2.1.0.html
 */
import { gzipSync } from 'node:zlib'
import { fileAddress } from '../../common/editor/fileAddress.js'
import { number, plural, shortened } from '../../common/util/amounts.js'
import { sumOf } from '../../common/util/collections.js'
import { linesWithSigns, printableJson, withSigns } from '../../common/util/printable.js'
import {
  bySeverity,
  type Examined,
  type FileRange,
  type Finding,
  findingsOf,
  repositoryPath,
} from '../../frontends/terminal/findings/finding.js'

/** Limits on the contents of a SARIF file. */
interface Limits {
  readonly results: number
  /** Maximum number of steps per result. */
  readonly steps: number
}

/**
 * The most that GitHub displays. It refuses a file with 25,000 results or rules, or 10,000 steps in a result:
 * https://docs.github.com/en/code-security/code-scanning/troubleshooting-sarif-uploads/results-exceed-limit
 */
const shownByGithub: Limits = { results: 5000, steps: 1000 }
/** GitHub's limits on the gzipped file (minus room for fingerprints added on upload), and on a rule's texts. */
const maxGzipBytes = 9_000_000
const maxNameLength = 255
const maxDescriptionLength = 1024
/** Our own limits, which keep the text of the file within the size of a string. */
const maxMessageLength = 4000
const maxStepLength = 1000
const maxStepsInAll = 100_000
/** To shrink an oversized file, traces are first cut to this many steps. Only then are results dropped. */
const fewSteps = 10

/** One result for each finding. The steps of its run are a code flow. */
export function sarifText(examined: Examined): string {
  const findings = examined.notebooks.flatMap(findingsOf)
  for (let limits = shownByGithub; ; limits = halved(limits)) {
    const kept = findings.length > limits.results ? findings.toSorted(bySeverity).slice(0, limits.results) : findings
    if (sumOf(kept, ({ steps }) => Math.min(steps.length, limits.steps)) > maxStepsInAll) continue
    const text = `${printableJson(logOf(examined, kept, findings.length, limits), 2)}\n`
    if (Buffer.byteLength(text) <= maxGzipBytes || gzipSync(text).length <= maxGzipBytes) return text
  }
}

const halved = ({ results, steps }: Limits): Limits =>
  steps > fewSteps ? { results, steps: steps >> 1 } : { results: results >> 1, steps }

/** @param found number of all findings, also of those that are left out */
function logOf(examined: Examined, findings: readonly Finding[], found: number, limits: Limits) {
  const { version, root } = examined
  const titles = new Map(findings.map(({ rule, title }) => [idOf(rule), title]))
  const indices = new Map([...titles.keys()].map((id, index) => [id, index]))
  return {
    $schema: 'https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json',
    version: '2.1.0',
    runs: [
      {
        tool: {
          driver: {
            name: 'Protocol Notebook',
            version,
            rules: [...titles].map(([id, title]) => descriptor(id, title)),
          },
        },
        columnKind: 'utf16CodeUnits',
        invocations: [invocationOf(examined, findings.length, found)],
        results: findings.map((finding) => resultOf(finding, indices.get(idOf(finding.rule)), root, limits.steps)),
      },
    ],
  }
}

/** A valid SARIF rule id. For an error, `rule` is the error's name, which may be any text, or empty. */
const idOf = (rule: string): string => shortened(withSigns(rule), maxNameLength) || 'Error'

/**
 * Escapes a text for a SARIF message, where `{0}` is a placeholder (3.11.5) and `[text](address)` a link (3.11.6).
 * Brackets are escaped only if they may form a link, because not all viewers remove the backslashes.
 */
function messageText(text: string): string {
  const plain = linesWithSigns(text).replace(/[{}]/g, '$&$&')
  return plain.includes('](') ? plain.replace(/[\\[\]]/g, '\\$&') : plain
}

/** The SARIF `invocation`. Its `executionSuccessful` tells consumers whether the results are complete. */
function invocationOf({ notebooks, errors = [], exitCode }: Examined, kept: number, found: number) {
  const leftOut = `To stay within the limits of GitHub, this file has the ${number(kept)} most severe of ${number(found)} results.`
  const notifications = [
    ...errors.map(({ message }) => ({ level: 'error', message: { text: messageText(message) } })),
    ...(kept < found ? [{ level: 'warning', message: { text: leftOut } }] : []),
  ]
  return {
    executionSuccessful: errors.length === 0 && notebooks.every(({ cut }) => !cut),
    exitCode,
    ...(notifications.length > 0 && { toolExecutionNotifications: notifications }),
  }
}

const descriptions: { readonly [rule: string]: string } = {
  violated: 'A property of a protocol is violated.',
  unexpected: 'A property does not have the verdict that the notebook expects.',
  unknown: 'The check could not decide a property.',
  doubt: 'A check that holds misses a planted mistake, a fault, or a violation beyond its bound.',
  untested: 'A property is vacuous: it holds, but no run puts it to the test.',
  endless: 'A value grows without end, so a check cannot visit all states.',
}

/** Description of a rule. GitHub needs all three texts. */
function descriptor(id: string, title: string) {
  // Truncate to half the limit, because escaping may double the length.
  const own = messageText(shortened(withSigns(title), maxDescriptionLength / 2)) || id
  const text = Object.hasOwn(descriptions, id) ? descriptions[id] : own
  return { id, shortDescription: { text }, fullDescription: { text }, help: { text } }
}

/** @param maxSteps maximum number of steps. A longer trace keeps its last steps, which lead to the violation. */
function resultOf(finding: Finding, ruleIndex: number | undefined, root: string, maxSteps: number) {
  const { rule, severity: level, title, text, steps } = finding
  const left = Math.max(0, steps.length - maxSteps)
  const locations = steps.slice(left).map(({ text: step, place, matters }, index) => ({
    location: {
      ...locationOf(place, root),
      message: { text: messageText(shortened(withSigns(step), maxStepLength)) },
    },
    executionOrder: left + index + 1,
    importance: matters ? 'essential' : 'unimportant',
  }))
  const remark = left > 0 ? ` The first ${plural(left, 'step is', 'steps are')} not shown.` : ''
  return {
    ruleId: idOf(rule),
    ruleIndex,
    level,
    message: { text: messageText(shortened(`${withSigns(title)}: ${text}`, maxMessageLength)) + remark },
    locations: [locationOf(finding, root)],
    ...(locations.length > 0 && { codeFlows: [{ threadFlows: [{ locations }] }] }),
  }
}

/** A SARIF location. GitHub requires the start and end of both line and column, so missing ones get defaults. */
function locationOf(
  { file, line: startLine = 1, column: startColumn = 1, endLine = startLine, endColumn = startColumn + 1 }: FileRange,
  root: string,
) {
  const path = repositoryPath(file, root)
  // The address of a file in the repository is relative to its root.
  const uri = path.startsWith('/') || /^[a-z]:/i.test(path) ? fileAddress(path) : fileAddress(`/${path}`).slice(8)
  return { physicalLocation: { artifactLocation: { uri }, region: { startLine, startColumn, endLine, endColumn } } }
}
