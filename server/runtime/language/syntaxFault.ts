/**
 * Finds the slip behind a cell's syntax errors. The parser notices a missing bracket many lines later, and then reports
 * everything that follows. Here the indentation says where to look, and a repair counts only if the cell then parses.
 */
import ts from 'typescript'
import type { ParsedCell, TextSpan } from './cell.js'
import { nodesAround, nodesIn } from './syntax.js'
import { inserting, type TextChange } from './textChanges.js'

type SyntaxProblem = ParsedCell['syntax'][number]

interface Token extends TextSpan {
  readonly text: string
  readonly line: number
}

/** An edit that may make the cell parse, and what to say at a token if it does. */
interface Repair extends TextSpan {
  readonly text: string
  readonly at: Token
  readonly message: string
  /** Set if the edit makes the cell parse, but not mean what the author wants. */
  readonly isPartial?: true
}

/** Each repair parses the cell again, so their number is limited by the text that is parsed in all. */
const maxParsedCharacters = 200_000

const unterminatedString = 1002
const expressionExpected = 1109

/** The first syntax error of a cell. Its message names the repair, if one is found. */
export const syntaxFaultOf = (cell: ParsedCell): SyntaxProblem | undefined => repairOf(cell)?.fault

/** The first syntax error of a cell, and the changes that its message names. */
export function repairOf(cell: ParsedCell): { fault: SyntaxProblem; changes?: TextChange[] } | undefined {
  const {
    syntax: [first],
    tree,
    text,
  } = cell
  const bareObject = bareObjectIn(cell)
  const inParentheses = (start: number, end: number) => [inserting(start, '('), inserting(end, ')')]
  if (bareObject) {
    // Without a semicolon, the parentheses would call the line above.
    const [open, close] = inParentheses(
      bareObject.start,
      closerOf(tokensOf(tree), bareObject.start)?.end ?? text.length,
    )
    return { fault: bareObject, changes: [{ ...open, text: ';(' }, close] }
  }
  if (!first) return undefined
  const tokens = tokensOf(tree)
  const before = tokens.findLast(({ end }) => end <= first.start)
  const at = ({ start, end }: TextSpan, message: string, changes: TextChange[] = []) => ({
    fault: { start, end, message, code: first.code },
    changes,
  })
  if (!before) return { fault: first }
  if (first.code === unterminatedString)
    return at(before, `Unterminated string literal. Add the \`${before.text[0]}\` that is missing in this line.`)
  const following = tokens.indexOf(before) + 1
  const body = objectAsBody(tree, first)
  const repairs = [
    ...typeRepairs(tokens, before),
    ...bracketRepairs(tokens, text, before),
    ...separatorRepairs(before, tokens[following], tokens[following + 1]?.text),
    ...listRepairs(tokens, text, before),
  ]
  const bodyEnd = (body && closerOf(tokens, body.start)?.end) ?? text.length
  if (body && parses(`(${text.slice(body.start, bodyEnd)})`))
    return at(
      body,
      'These braces are the body of a function. To return an object, put them in parentheses: `=> ({ ... })`.',
      inParentheses(body.start, bodyEnd),
    )
  const repair = repairs
    .slice(0, maxParsedCharacters / text.length)
    .find((each) => parses(text.slice(0, each.start) + each.text + text.slice(each.end)))
  return repair ? at(repair.at, repair.message, repair.isPartial ? [] : [repair]) : { fault: first }
}

/** An object that ends a cell. JavaScript reads its braces as a block, which is mostly a syntax error. */
export function bareObjectIn({ syntax: [first], tree, text }: ParsedCell): SyntaxProblem | undefined {
  if (!first) return undefined
  const start = tree.statements
    .filter(ts.isBlock)
    .map((block) => block.getStart())
    .find((each) => isObject(text.slice(each)))
  if (start === undefined || first.start < start) return undefined
  const message = 'These braces are a block of statements. To show an object, put them in parentheses: `({ ... })`.'
  return { start, end: start + 1, message, code: expressionExpected }
}

function isObject(text: string): boolean {
  const file = ts.createSourceFile('cell.ts', `export default ${text}`, ts.ScriptTarget.ESNext)
  const [statement, ...others] = file.statements
  if (firstParseErrorIn(file) !== undefined || others.length > 0 || !ts.isExportAssignment(statement)) return false
  const [member] = ts.isObjectLiteralExpression(statement.expression) ? statement.expression.properties : []
  // The parser also takes the blocks `{ if (a) {} }` and `{ a = 1 }` for objects.
  return (
    member !== undefined &&
    !ts.isMethodDeclaration(member) &&
    !(ts.isShorthandPropertyAssignment(member) && member.equalsToken)
  )
}

/** Offset of the parser's first error in a file. */
export const firstParseErrorIn = (file: ts.SourceFile): number | undefined =>
  (file as ts.SourceFile & { readonly parseDiagnostics: readonly ts.Diagnostic[] }).parseDiagnostics[0]?.start

const parses = (text: string): boolean =>
  firstParseErrorIn(ts.createSourceFile('cell.ts', `export {};${text}`, ts.ScriptTarget.ESNext)) === undefined

function tokensOf(file: ts.SourceFile): Token[] {
  const tokens: Token[] = []
  // The parser leaves out the tokens that it skips. Only it can delimit templates and regular expressions, though.
  const scanner = ts.createScanner(ts.ScriptTarget.ESNext, true, ts.LanguageVariant.Standard, file.text)
  const literalEnds = new Map(
    nodesIn(file)
      .filter((node) => ts.isTemplateLiteral(node) || ts.isRegularExpressionLiteral(node))
      .map((node) => [node.getStart(), node.end]),
  )
  while (scanner.scan() !== ts.SyntaxKind.EndOfFileToken) {
    const start = scanner.getTokenStart()
    const end = literalEnds.get(start) ?? scanner.getTokenEnd()
    scanner.resetTokenState(end)
    tokens.push({ start, end, text: file.text.slice(start, end), line: file.getLineAndCharacterOfPosition(start).line })
  }
  return tokens
}

/** The brace of `=> { key: ...` around an error. */
function objectAsBody(file: ts.SourceFile, error: TextSpan): TextSpan | undefined {
  const block = nodesAround(file, error).findLast(ts.isBlock)
  return block && ts.isArrowFunction(block.parent) ? { start: block.getStart(), end: block.getStart() + 1 } : undefined
}

function closerOf(tokens: readonly Token[], brace: number): Token | undefined {
  let depth = 0
  return tokens.find(({ start, text }) => {
    if (start < brace) return false
    depth += Number(text === '{') - Number(text === '}')
    return depth === 0
  })
}

const pairs = new Map([
  ['{', '}'],
  ['(', ')'],
  ['[', ']'],
])
const isCloser = ({ text }: Token): boolean => /^[)}\]]$/.test(text)

const insertion = (at: Token, text: string, message: string): Repair => ({
  start: at.end,
  end: at.end,
  text: /^[,:)\]]/.test(text) ? text : ` ${text}`,
  at,
  message,
})
const replacement = (at: Token, text: string, message: string): Repair => ({ ...at, text, at, message })

/** A type among the `types` of `setup`, which are values. */
function typeRepairs(tokens: readonly Token[], before: Token): Repair[] {
  const earlier = tokens.slice(0, tokens.indexOf(before) + 1)
  const at = earlier.findLastIndex(
    ({ text }, i) => /^(?:context|events|input)$/.test(text) && tokens[i + 1]?.text === ':',
  )
  const types = earlier.findLast(({ text }) => text === 'types')
  if (at < 0 || !types || (closerOf(tokens, tokens[tokens.indexOf(types) + 2]?.start)?.end ?? 0) < before.end) return []
  const message = `\`types\` takes values, not types. Write \`${tokens[at].text}: {} as ...\`.`
  return [{ ...insertion(tokens[at + 1], '{} as', message), at: tokens[at] }]
}

/** Several actions without the brackets of a list, which may end after any call. */
function listRepairs(tokens: readonly Token[], text: string, before: Token): Repair[] {
  const key = tokens.findLastIndex(
    (token, i) => token.end < before.end && /^(?:actions|entry|exit)$/.test(token.text) && tokens[i + 1].text === ':',
  )
  if (key < 0) return []
  const [at, start] = [tokens[key], tokens[key + 2].start]
  const message = `Several actions need a list. Write \`${at.text}: [..., ...]\`.`
  return tokens
    .filter((token, i) => token.end >= before.end && token.text === ')' && /^[,}]$/.test(tokens[i + 1]?.text ?? ''))
    .slice(0, maxListEnds)
    .map(({ end }) => ({ start, end, text: `[${text.slice(start, end)}]`, at, message }))
}

const maxListEnds = 8

const operators = new Map([
  ['and', '&&'],
  ['or', '||'],
])

function separatorRepairs(before: Token, next: Token | undefined, tokenAfter: string | undefined): Repair[] {
  const add = (sign: string) => insertion(before, sign, `'${sign}' expected. Add it after \`${before.text}\`.`)
  if (!next) return []
  if (next.text === ';') return [replacement(next, ',', "',' expected. Write it in place of `;`.")]
  if (next.text === ',') return [replacement(next, '', 'This comma is one too many. Remove it.')]
  const operator = operators.get(next.text)
  if (operator) return [replacement(next, operator, `\`${next.text}\` is not an operator. Write \`${operator}\`.`)]
  if (next.text === '=>' || next.text === 'implies')
    return [
      {
        ...replacement(next, '||', 'There is no operator for implication. For "a implies b", write `!a || b`.'),
        isPartial: true,
      },
    ]
  if (before.line < next.line || tokenAfter === ':') return [',', ':', '=>'].map(add)
  return (before.text === ')' ? ['=>', ','] : [':', ',']).map(add)
}

function bracketRepairs(tokens: readonly Token[], text: string, beforeError: Token): Repair[] {
  const count = (sign: string) => tokens.filter((token) => token.text === sign).length
  const missing = [...pairs].map(([open, close]) => close.repeat(Math.max(0, count(open) - count(close)))).join('')
  const [opener, surplus] = [...pairs].find(([open, close]) => count(open) < count(close)) ?? []
  const lines = new Set([...suspectLines(tokens, text), beforeError.line])
  return [...lines].flatMap((line) => {
    const here = tokens.filter((token) => token.line === line).reverse()
    const extra = here.filter((token) => token.text === surplus)
    if (surplus && missing)
      return extra.map((at) => replacement(at, missing, `'${missing}' expected. Write it in place of \`${surplus}\`.`))
    if (opener)
      return [
        ...extra.map((at) =>
          replacement(at, '', `This line has one \`${surplus}\` too many. Remove it, or add its \`${opener}\`.`),
        ),
        ...here.map((at) => insertion(at, opener, `'${opener}' expected. Add it after \`${at.text}\`.`)),
      ]
    const orders = missing ? [...new Set([missing, [...missing].reverse().join('')])] : []
    const isBalanced = here.filter(isCloser).length >= here.filter((token) => pairs.has(token.text)).length
    return here.flatMap((at) =>
      orders.flatMap((signs) =>
        at === here[0] && at.text === ',' && isBalanced && !isCloser(here.at(-1)!)
          ? [signs, `${signs},`].map((each) =>
              insertion(at, each, `'${signs}' expected. Add \`${each}\` after this line.`),
            )
          : insertion(
              at,
              signs,
              `'${signs}' expected. A bracket is not closed. Add the \`${signs}\` that is missing in this line.`,
            ),
      ),
    )
  })
}

/** Lines at which the brackets disagree with each other, or with the indentation. */
function suspectLines(tokens: readonly Token[], text: string): number[] {
  const indents = text.split('\n').map((line) => line.search(/\S/))
  const open: Token[] = []
  const lines: number[] = []
  for (const [at, token] of tokens.entries()) {
    const [top, previous] = [open.at(-1), tokens[at - 1]]
    const beginsLine = previous?.line !== token.line
    if (top && beginsLine) {
      const deeper = indents[token.line] - indents[top.line]
      if (deeper < (isCloser(token) ? 0 : 1)) lines.push(previous.line)
    }
    if (pairs.has(token.text)) open.push(token)
    if (!isCloser(token)) continue
    if (!top || pairs.get(top.text) !== token.text) return [...lines, token.line, previous?.line ?? 0]
    if (indents[token.line] > indents[top.line]) lines.push(token.line)
    open.pop()
  }
  return [...lines, tokens[tokens.length - 1].line]
}
