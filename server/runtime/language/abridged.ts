/** Strips the type arguments of XState and of the library from what TypeScript prints. They mean nothing to users. */

const innerTypes =
  /\b(?:StateMachine|MachineSnapshot|ActorRef|Action(?:s|Args|Function)|KitAction|\w*Assigner|AssignArgs|Guard(?:Args|Predicate)?|Expression|MessageFor|Reply|TransitionConfig\w*|SetupReturn|ContextFactory|NoInfer)<|\b(?:MachineContext|MetaObject|(?:Any)?EventObject|NonReducibleUnknown|AnyStateMachine|extends Machines)\b/

/** True if a text has types that XState or the library use for inference. */
export const hasInnerTypes = (text: string): boolean => innerTypes.test(text)

/** Generic types that mean nothing without their arguments. */
const containers = /^(?:Promise|(?:Readonly)?(?:Array|Map|Set)|Record|Partial|Readonly|Omit|Pick|SequentialSpec)$/

/** Declarations longer than this have their object types collapsed to `{…}`. */
const maxCharacters = 200

/** `Protocol<{ server: StateMachine<...> }, "safe">` becomes `Protocol<…>`. Other texts stay as they are. */
export function abridged(text: string): string {
  if (!hasInnerTypes(text)) return text
  let short = withoutArguments(text).replaceAll('<...>', '<…>')
  for (let depth = 3; depth >= 0 && short.length > maxCharacters; depth--) short = folded(short, depth)
  return short
}

function withoutArguments(text: string): string {
  const found = /([\w$]*)<(?![=\s])/.exec(text)
  if (!found) return text
  const [opening, name] = found
  const { parts, end } = argumentsFrom(text, found.index + opening.length)
  const rest = text.slice(end)
  return text.slice(0, found.index) + (rest.startsWith('(') ? name : typeOf(name, parts)) + withoutArguments(rest)
}

function typeOf(name: string, parts: readonly string[]): string {
  const short = parts.map(withoutArguments)
  if (name === 'NoInfer') return short[0]
  if (name === 'Expression' && short[3]) return `${short[3]} | (({ context, event }) => ${short[3]})`
  const all = parts.join(', ')
  const isInner = hasInnerTypes(`${name}<${all}`) || parts.length > 3
  return `${name}<${isInner && !containers.test(name) ? '…' : short.join(', ')}>`
}

/** Type arguments that begin at an offset. In a message TypeScript may cut them off; the closing quote then ends them. */
function argumentsFrom(text: string, start: number): { parts: string[]; end: number } {
  const parts: string[] = []
  let [depth, from, end] = [0, start, text.length]
  let last = end
  for (const { 0: sign, index } of text.slice(start).matchAll(/"[^"\n]*"|=>|\.\.\.'|[<>()[\]{},]/g)) {
    const at = start + index
    if (sign === "...'" || (depth === 0 && sign === '>')) {
      last = at
      end = at + (sign === '>' ? 1 : 3)
      break
    }
    if ('<([{'.includes(sign)) depth++
    else if ('>)]}'.includes(sign)) depth--
    else if (sign === ',' && depth === 0) {
      parts.push(text.slice(from, at).trim())
      from = at + 1
    }
  }
  return { parts: [...parts, text.slice(from, last).trim()], end }
}

/** Collapses object types that are nested more than `kept` levels deep. */
function folded(text: string, kept: number): string {
  let depth = 0
  return text.replace(/"[^"\n]*"|[{}]|[^{}"]+/g, (part) => {
    if (part === '{') return ++depth <= kept ? part : depth === kept + 1 ? '{…}' : ''
    return (part === '}' ? depth-- : depth) <= kept ? part : ''
  })
}
