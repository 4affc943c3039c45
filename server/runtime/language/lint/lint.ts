/** Finds probable mistakes in the protocols of a notebook. Needs only their text. */
import { runToEnd } from '../../../common/util/collections.js'
import type { MachineIndex } from '../machines/machineIndex.js'
import { Functions } from './functions.js'
import type { Finding, Rule, Severity } from './rule.js'
import { rules } from './rules.js'

/** A problem that a rule found. */
export interface Problem extends Finding {
  readonly rule: Rule
  readonly severity: Severity
}

/** The user's settings: a severity or `off` for each rule code. */
export type Severities = { readonly [code: string]: Severity | 'off' | undefined }

/**
 * @param index machines and protocols of the notebook
 * @returns problems in the order of the rules, including those that an ignore comment covers
 */
export function problemsIn(index: MachineIndex, severities: Severities = {}): Problem[] {
  return runToEnd(lookForProblems(index, severities))
}

/** Like {@link problemsIn}, but pauses after each rule, so that the caller can do more urgent work. */
export function* lookForProblems(index: MachineIndex, severities: Severities): Generator<undefined, Problem[]> {
  const notebook = { index, functions: new Functions(index) }
  const found = new Map<string, Problem>()
  for (const rule of rules) {
    const severity = severities[rule.code] ?? rule.severity
    if (severity === 'off') continue
    for (const finding of rule.find(notebook)) {
      if (finding.isUnusedOption && index.ownFiles.has(finding.source)) continue
      // Machines made from the same text have the same problem at the same place.
      const key = `${rule.code} ${finding.source} ${finding.start} ${finding.end}`
      const isLowered = finding.harm === 'none' && severity !== 'hint'
      if (!found.has(key)) found.set(key, { ...finding, rule, severity: isLowered ? 'information' : severity })
    }
    yield
  }
  return [...found.values()]
}

/** A problem with its severity in the editor. The `lint` command keeps that of the rule, for the sake of its exit code. */
export const inEditor = (problem: Problem, severities: Severities): Problem =>
  problem.isEvident && !severities[problem.rule.code] ? { ...problem, severity: 'error' } : problem

/**
 * True if a comment on the same line or on the line before ignores the problem: `// protocol-ignore PN105`. The comment
 * names rules by code or name. Without any it ignores all rules.
 * @param text text of the cell or file with the problem
 */
export function isIgnored(text: string, { start, rule }: Pick<Problem, 'start' | 'rule'>): boolean {
  const line = text.lastIndexOf('\n', start - 1) + 1
  const end = text.indexOf('\n', start)
  const before = text.lastIndexOf('\n', line - 2) + 1
  const lines = [text.slice(line, end < 0 ? undefined : end), ...(line > 0 ? [text.slice(before, line - 1)] : [])]
  return lines.some((each, index) => {
    const comment = /\/\/\s*protocol-ignore\b([^\n]*)$/.exec(each)
    if (!comment || (index === 1 && !/^\s*\/\//.test(each))) return false
    const named = comment[1].split(/[\s,]+/).filter((word) => /^(PN\d+|[a-z]+(-[a-z]+)+)$/.test(word))
    return named.length === 0 || named.includes(rule.code) || named.includes(rule.name)
  })
}

/** Valid severities among the settings. The editor marks invalid ones in the settings themselves. */
export function severitiesFrom(value: unknown): Severities {
  if (typeof value !== 'object' || value === null) return {}
  const valid = ['error', 'warning', 'information', 'hint', 'off']
  return Object.fromEntries(Object.entries(value).filter(([, set]) => valid.includes(set)))
}
