/** All places that name a role or one of its nodes, and their renaming. */
import ts from 'typescript'
import { nodesOf } from '../../../../../protocols/model/roles/nodes.js'
import { getOrMake } from '../../../../common/util/collections.js'
import { calledName, isName, liesIn, nodeAt, nodesIn } from '../../syntax.js'
import type { MachineIndex } from '../machineIndex.js'
import type { Occurrences } from '../names/occurrences.js'
import type { DeclaredProtocol } from '../reading/declaredProtocol.js'
import { type Code, isAt, type Place } from '../reading/place.js'
import { bindingOf, type NameDeclaration } from '../reading/scopes.js'
import { LibraryFlow } from './libraryFlow.js'

/** A word that names a role, a node or a key. A node's range is that of its role: `server` in `'server2'`. */
export interface Mention extends Code {
  readonly declares: boolean
  /** False for a word that only looks like the name: nothing shows where its value comes from, or where it goes. */
  readonly isKnown: boolean
}

export interface Mentioned {
  readonly name: string
  /** What the name stands for, in words. */
  readonly description: string
  /** The mention at the requested offset. */
  readonly here: Mention
  readonly mentions: readonly Mention[]
  renamed(to: string): MentionEdits | { refusal: string }
}

interface MentionedRole extends Mentioned {
  /** Protocols that have this role: variants of each other, and those that share a mention, such as a machine's. */
  readonly protocols: readonly DeclaredProtocol[]
}

/** The role that the word at an offset names, by itself or by one of its nodes. */
export function roleAt(
  index: MachineIndex,
  occurrences: Occurrences,
  source: string,
  offset: number,
): MentionedRole | undefined {
  const file = index.files.get(source)
  const node = file && nodeAt(file, offset)
  const names = [...new Set(index.protocols.flatMap(({ roles }) => roles.map(({ name }) => name.name)))]
  const name = node && roleOf(node, names)
  if (name === undefined) return undefined
  const all = mentionsOf(index, occurrences, name, names)
  const here = all.find((each) => each.node === node && each.isKnown)
  if (!here) return undefined
  const having = index.protocols.filter(({ roles }) => roles.some((role) => role.name.name === name))
  const allOwnersOf = ownersIn(index)
  const owned = all.map((mention) => {
    const declaring = having.filter(({ roles }) => roles.some((role) => isAt(role.name, mention)))
    const owners = [...declaring, ...allOwnersOf(mention.node)]
    return { mention, isLoose: owners.length === 0, owners: owners.filter((each) => having.includes(each)) }
  })
  const known = owned.filter(({ mention }) => mention.isKnown)
  const links = [...known.map(({ owners }) => owners), ...having.map((each) => [each, each.base ?? each])]
  const own = owned.find(({ mention }) => mention === here)!
  const protocols = new Set(own.isLoose ? having.slice(0, 1) : own.owners)
  for (const protocol of protocols)
    for (const linked of links) if (linked.includes(protocol)) for (const each of linked) protocols.add(each)
  // Mentions in code that no protocol uses yet are included only if no unrelated protocol has a role of this name.
  const isOnly = having.every((each) => protocols.has(each))
  const mentions = owned
    .filter(({ isLoose, owners }) => (isLoose ? isOnly : owners.some((each) => protocols.has(each))))
    .map(({ mention }) => mention)
  const description = `the role "${name}" or one of its nodes`
  const role: MentionedRole = {
    name,
    description,
    here,
    mentions,
    protocols: [...protocols],
    renamed: (to) => renamedRole(role, to),
  }
  return mentions.includes(here) ? role : undefined
}

/** Mentions of all roles with a name. @param names names of all roles */
function mentionsOf(index: MachineIndex, occurrences: Occurrences, name: string, names: readonly string[]): Mention[] {
  const { reader, protocols, machines } = index
  const nodes = [...index.files.values()].flatMap(nodesIn)
  const library = new LibraryFlow(nodes, reader.follower, names)
  const { flow, node: ofNode, target } = library
  const declared = protocols.flatMap(({ roles, base }) => (base ? [] : roles.map((role) => role.name)))
  const others = [
    ...occurrences.all.map((each) => each.name),
    ...protocols.flatMap(({ properties }) => properties.map((each) => each.name)),
    ...machines.flatMap(({ states }) => states.flatMap(({ invokes }) => invokes.flatMap(({ id }) => id ?? []))),
  ]
  const words = nodes.filter((node) => roleOf(node, names) === name)
  const named = words.flatMap((node) => {
    const place = reader.place(node)
    const start = place.start + (ts.isIdentifier(node) ? 0 : 1)
    const mention = { ...place, node, start, end: start + name.length }
    const owner = flow.ownerOf(node)
    const isAsWritten = node.getSourceFile().text.startsWith(name, start)
    if (!isAsWritten || (ts.isIdentifier(node) && !owner) || others.some((each) => isAt(each, mention))) return []
    const whole = wholeNameAt(node)
    const shape = owner?.keys ?? flow.of(whole ?? node)
    const isRole = textOf(node) === name && !whole
    const declares = declared.some((each) => isAt(each, mention))
    const isKnown = declares || shape.is(target) || (!isRole && shape.is(ofNode))
    const isOther = isLabel(node) || (isRole && owner !== undefined && library.isData(owner))
    return isKnown || !isOther ? [{ ...mention, declares, isKnown }] : []
  })
  const inPatterns = nodes.filter(ts.isRegularExpressionLiteral).flatMap((node) => {
    const place = reader.place(node)
    return [...node.text.matchAll(/\\.|([\p{L}_]+)\d*/gu)].flatMap(({ 0: word, 1: letters, index: at }) => {
      const start = place.start + at
      const mention = { ...place, node, start, end: start + name.length, declares: false, isKnown: false }
      return letters === name || word === name ? [mention] : []
    })
  })
  return [...named, ...inPatterns]
}

/**
 * If a string is used as the prefix of a node's name, returns the expression that stands for the whole name. Handles
 * `'server' + n`, `id.startsWith('server')` and `id.slice('server'.length)`.
 */
function wholeNameAt(text: ts.Node): ts.Node | undefined {
  const { parent } = text
  if (ts.isTemplateHead(text)) return parent
  if (!ts.isStringLiteralLike(text)) return undefined
  if (ts.isBinaryExpression(parent) && parent.operatorToken.getText() === '+') return text
  const call = ts.isPropertyAccessExpression(parent) && parent.name.text === 'length' ? parent.parent : parent
  if (!ts.isCallExpression(call) || !ts.isPropertyAccessExpression(call.expression)) return undefined
  return /^(?:slice|startsWith|replace)$/.test(calledName(call)) ? call.expression.expression : undefined
}

/** True for the value of a key `type` or `name`, which names a message or a protocol, not a role. */
const isLabel = ({ parent }: ts.Node): boolean =>
  ts.isPropertyAssignment(parent) && /^(?:type|name)$/.test(parent.name.getText())

const textOf = (node: ts.Node): string | undefined =>
  ts.isIdentifier(node) || ts.isStringLiteralLike(node) || ts.isTemplateHead(node) ? node.text : undefined

/** The longest role name that a word matches, with or without a node number: `server` for `server2`. */
function roleOf(node: ts.Node, names: readonly string[]): string | undefined {
  const text = textOf(node)
  const fitting = names.filter((name) => text?.startsWith(name) && /^(?:[1-9]\d*)?$/.test(text.slice(name.length)))
  return fitting.sort((a, b) => b.length - a.length)[0]
}

/**
 * Determines which protocols a piece of code belongs to, because two protocols may have roles of the same name.
 * Returns a function that finds the protocols to which a syntax node belongs. It takes the first non-empty group of:
 * the protocols that enclose the node, those that use its statement, those that its statement uses, and those that are
 * used together with its statement.
 */
export function ownersIn({ protocols, reader }: MachineIndex): (node: ts.Node) => readonly DeclaredProtocol[] {
  const direct = new Map<ts.Node, ts.Node[]>()
  const usedBy = (code: ts.Node): ts.Node[] =>
    getOrMake(direct, code, () =>
      nodesIn(code).flatMap((node) => {
        const declaration = ts.isIdentifier(node) && isUse(node) && reader.sources.declarationOf(node)
        if (!declaration) return []
        const declared = nodeOf(declaration)
        return declared.parent && !liesIn(declared, code) ? [statementOf(declared)] : []
      }),
    )
  const reached = (code: ts.Node): Set<ts.Node> => {
    const found = new Set([code])
    for (const each of found) for (const used of usedBy(each)) found.add(used)
    return found
  }
  const among = (statements: ReadonlySet<ts.Node>) => protocols.filter(({ node }) => statements.has(statementOf(node)))
  const parts = new Map(protocols.map((protocol) => [protocol, reached(protocol.node)]))
  const all = reader.sources.files.flatMap(({ statements }) => statements.map(reached))
  return (node) => {
    const statement = statementOf(node)
    const choices = [
      protocols.filter((protocol) => liesIn(node, protocol.node)),
      protocols.filter((protocol) => parts.get(protocol)?.has(statement)),
      among(reached(statement)),
      all.filter((each) => each.has(statement)).flatMap(among),
    ]
    return choices.find(({ length }) => length > 0) ?? []
  }
}

/** True if an identifier refers to a variable; false if it is a key or a member name. */
const isUse = (name: ts.Identifier): boolean =>
  ts.isShorthandPropertyAssignment(name.parent) || !('name' in name.parent) || name.parent.name !== name

const nodeOf = (declaration: NameDeclaration): ts.Node =>
  declaration.kind === 'variable' ? declaration.from : 'node' in declaration ? declaration.node : declaration.name

const statementOf = (node: ts.Node): ts.Node =>
  ts.findAncestor(node, ({ parent }) => parent !== undefined && ts.isSourceFile(parent)) ?? node

type Edit = Place & { readonly text: string }

export interface MentionEdits {
  readonly edits: Edit[]
  /** Edits of words that may or may not be the name. The user must confirm them. */
  readonly doubtful: Edit[]
}

/** @param typed the new name as entered. When a node such as `server2` is renamed, it may end in the node's number. */
function renamedRole(role: MentionedRole, typed: string): MentionEdits | { refusal: string } {
  const number = /^\d*/.exec(role.here.node.getSourceFile().text.slice(role.here.end))?.[0] ?? ''
  const to = number !== '' && typed.endsWith(number) ? typed.slice(0, -number.length) : typed
  if (to === role.name) return { edits: [], doubtful: [] }
  const refusal = refusalOf(role, to)
  return refusal ? { refusal } : renamedMentions(role.mentions, to)
}

export function renamedMentions(mentions: readonly Mention[], to: string): MentionEdits {
  const edits = (isKnown: boolean) => mentions.flatMap((each) => (each.isKnown === isKnown ? editsOf(each, to) : []))
  return { edits: edits(true), doubtful: edits(false) }
}

function refusalOf({ name, protocols }: MentionedRole, to: string): string | undefined {
  if (!/^[\p{ID_Start}_][\p{ID_Continue}]*$/u.test(to))
    return `A role cannot be called "${to}": use letters, digits and _, and begin with a letter.`
  if (to === 'messages' || to === 'stabilised')
    return `A role cannot be called "${to}": properties see something else under that name.`
  for (const { roles } of protocols) {
    if (roles.some((role) => role.name.name === to)) return `There is already a role "${to}".`
    const nodes = roles.map((role) => [
      role.name.name === name ? to : role.name.name,
      { count: Math.min(role.count ?? 99, 999) },
    ])
    const ids = nodesOf({ nodes: Object.fromEntries(nodes) }).map(({ id }) => id)
    const names = [...ids, ...nodes.map(([role]) => role)]
    const twice = names.find((each, at) => names.indexOf(each) !== at)
    if (twice) return `"${twice}" would be the name of two things. Choose another name.`
  }
  return undefined
}

function editsOf({ source, start, end, node, isKnown }: Mention, to: string): Edit[] {
  const { parent } = node
  const isVariable = ts.isBindingElement(parent) && !parent.propertyName
  if (!isVariable && !ts.isShorthandPropertyAssignment(parent)) return [{ source, start, end, text: to }]
  // The user confirms doubtful edits one by one, so each must be right by itself.
  const uses = isVariable && isKnown ? usesOf(parent, to) : undefined
  if (uses) return uses.map((use) => ({ source, start: use.getStart(), end: use.end, text: to }))
  // Expand the shorthand `{ server }` to `{ newName: server }`, so that the variable keeps its name.
  const word = node.getText()
  return [{ source, start, end: node.end, text: `${to}${word.slice(end - start)}: ${word}` }]
}

/** All occurrences of the variable in `({ server }) => ...`; `undefined` if it cannot simply get the new name. */
function usesOf({ name, parent: pattern }: ts.BindingElement, to: string): ts.Node[] | undefined {
  const scope = ts.findAncestor(pattern, ts.isFunctionLike)
  if (!scope || !isName(to)) return undefined
  const variables = nodesIn(scope)
    .filter(ts.isIdentifier)
    .filter((each) => !isKey(each))
  const uses = variables.filter((each) => {
    const binding = bindingOf(each)
    return binding && 'name' in binding && binding.name === name
  })
  const isSimple =
    uses.includes(name as ts.Identifier) && !uses.some(({ parent }) => ts.isShorthandPropertyAssignment(parent))
  return isSimple && !variables.some(({ text }) => text === to) ? uses : undefined
}

function isKey(word: ts.Identifier): boolean {
  const { parent } = word
  if (ts.isBindingElement(parent)) return parent.propertyName === word
  const hasKey = ts.isPropertyAccessExpression(parent) || ts.isObjectLiteralElement(parent) || ts.isTypeElement(parent)
  return hasKey && !ts.isShorthandPropertyAssignment(parent) && parent.name === word
}
