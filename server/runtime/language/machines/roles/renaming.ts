/** Renames a role, and with it its nodes. */
import ts from 'typescript'
import { nodesOf } from '../../../../../protocols/model/roles/nodes.js'
import { isName, nodesIn } from '../../syntax.js'
import type { Place } from '../reading/place.js'
import { bindingOf } from '../reading/scopes.js'
import type { Mention, MentionedRole } from './mentions.js'

type Edit = Place & { readonly text: string }

export interface RoleEdits {
  readonly edits: Edit[]
  /** Edits of words that may or may not name the role or a node. The user must confirm them. */
  readonly doubtful: Edit[]
}

/** @param typed the new name as entered. When a node such as `server2` is renamed, it may end in the node's number. */
export function renamedRole(role: MentionedRole, typed: string): RoleEdits | { refusal: string } {
  const number = /^\d*/.exec(role.here.node.getSourceFile().text.slice(role.here.end))?.[0] ?? ''
  const to = number !== '' && typed.endsWith(number) ? typed.slice(0, -number.length) : typed
  if (to === role.name) return { edits: [], doubtful: [] }
  const refusal = refusalOf(role, to)
  const edits = (isKnown: boolean) =>
    role.mentions.flatMap((each) => (each.isKnown === isKnown ? editsOf(each, to) : []))
  return refusal ? { refusal } : { edits: edits(true), doubtful: edits(false) }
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
