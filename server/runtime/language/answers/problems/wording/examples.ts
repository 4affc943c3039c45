/** Writes an example of a type as code. What the author has written is kept where it fits. */
import ts from 'typescript'
import { isName, nodesIn, propertyOf } from '../../../syntax.js'
import { either } from './advice.js'
import { quoted } from './found.js'
import { choicesOf, fieldsOf, isRecord, isRequired, namesOf, signatureOf } from './types.js'

/** Types whose values come from a function, so that their structure would be bad advice. */
const made: readonly (readonly [type: RegExp, examples: readonly string[]])[] = [
  [/^(?:Any)?StateMachine\b/, ['setup({ ... }).createMachine({ ... })']],
  [/^(?:Unknown|Any)ActorLogic\b/, ['fromPromise(async () => ...)']],
  [/^Protocol\b/, ['protocol({ name, nodes })']],
  [/^Scenario\b/, ['scenario(protocol, { ... })']],
  [/^Property</, ['always((state) => ...)']],
  [/^Deadline</, ['within(seconds(1), (state) => ...)']],
  [/^(?:Changes<)?Timing\b/, ['synchronous({ delta: 10 })', 'partiallySynchronous({ delta: 10 })', 'asynchronous']],
  [/^(?:Distribution|Delay)\b/, ['10', 'uniform(5, 20)']],
  [/^Arrivals\b/, ['poisson(10)']],
  [/^SequentialSpec\b/, ['register(0)']],
  [/^(?:OneOrMore<)?Workload</, ['workload.closed({ to, think, event })']],
]

export function madeBy(checker: ts.TypeChecker, type: ts.Type): readonly string[] | undefined {
  const text = checker.typeToString(type)
  return made.find(([pattern]) => pattern.test(text))?.[1]
}

const maxExamples = 5
const maxCharacters = 110
const maxDepth = 3

/** Examples as the end of a sentence. */
export const listed = (examples: readonly string[]): string =>
  either.format(
    examples
      .filter((_, at) => at === 0 || (at < maxExamples && examples.slice(0, at + 1).join().length <= maxCharacters))
      .map((each) => `\`${each}\``),
  )

/** An example of each choice of a type. Those that contain `given` come first. */
export function examplesOf(checker: ts.TypeChecker, type: ts.Type, given?: ts.Node, depth = 0): readonly string[] {
  if (given && depth > 0 && fits(checker, given, type)) return [quoted(given)]
  const known = madeBy(checker, type)
  if (known) return known
  if (depth > maxDepth) return ['...']
  const choices = choicesOf(type)
  const values = choices.filter((each) => !signatureOf(each))
  const isFunctionMeant = values.length === 0 || (given && ts.isFunctionLike(given))
  const tagged = values.filter((each) => {
    const tag = each.getProperty('type')
    return given && tag && fits(checker, given, checker.getTypeOfSymbol(tag))
  })
  const all = (tagged.length > 0 ? tagged : isFunctionMeant ? choices : values).flatMap((each) =>
    isRecord(checker, each) ? objectsOf(checker, each, given, depth) : exampleOf(checker, each, given, depth),
  )
  const rank = (example: string) => (given && example.includes(quoted(given)) ? 0 : /^[{\d]/.test(example) ? 1 : 2)
  return all.length > 0
    ? [...new Set(choices.length > 1 ? all.sort() : all)].sort((a, b) => rank(a) - rank(b))
    : ['...']
}

/** True if a value may have a type. A literal is judged by its parts, because its own type depends on its place. */
export function fits(checker: ts.TypeChecker, given: ts.Node, type: ts.Type): boolean {
  if (checker.isTypeAssignableTo(checker.getTypeAtLocation(given), type)) return true
  return choicesOf(type).some((choice) => {
    const item = checker.isArrayType(choice) && choice.getNumberIndexType()
    if (ts.isArrayLiteralExpression(given)) return item && given.elements.every((each) => fits(checker, each, item))
    if (!ts.isObjectLiteralExpression(given) || !isRecord(checker, choice)) return false
    const fields = fieldsOf(checker, choice).filter((field) => isRequired(field) || propertyOf(given, field.name))
    return (
      fields.length === given.properties.length &&
      fields.every((field) => {
        const value = propertyOf(given, field.name)
        return value && fits(checker, value, checker.getTypeOfSymbol(field))
      })
    )
  })
}

function exampleOf(checker: ts.TypeChecker, type: ts.Type, given: ts.Node | undefined, depth: number): string {
  const inner = (of: ts.Type, kept?: ts.Node) => examplesOf(checker, of, kept, depth + 1)[0]
  if (type.isStringLiteral()) return `'${type.value}'`
  if (type.flags & ts.TypeFlags.Literal) return checker.typeToString(type)
  if (type.flags & ts.TypeFlags.TemplateLiteral) return `'${(type as ts.TemplateLiteralType).texts.join('1')}'`
  if (type.flags & ts.TypeFlags.Number) return (given && /^['"[]([\d.]+)['"\]]$/.exec(given.getText())?.[1]) ?? '1'
  if (type.flags & ts.TypeFlags.String) return "'...'"
  const signature = signatureOf(type)
  if (signature) {
    const returned = signature.getReturnType()
    const result = returned.flags & ts.TypeFlags.Boolean ? '...' : inner(returned, given)
    return `(${parametersOf(checker, signature)}) => ${result.startsWith('{') ? `(${result})` : result}`
  }
  const item = checker.isArrayLikeType(type) && type.getNumberIndexType()
  return item ? `[${inner(item, given)}]` : '...'
}

/** An object with its required keys. If `given` fits several optional ones, there is an example for each. */
function objectsOf(checker: ts.TypeChecker, type: ts.Type, given: ts.Node | undefined, depth: number): string[] {
  const inner = (of: ts.Type, kept?: ts.Node) => examplesOf(checker, of, kept, depth + 1)[0]
  const collection = /^(?:Readonly)?(Set|Map)$/.exec(type.symbol?.name ?? '')
  if (collection) return [`new ${collection[1]}()`]
  const fields = fieldsOf(checker, type)
  const named = type.getStringIndexType()
  if (fields.length === 0) return [named ? `{ name: ${inner(named, given)} }` : '{ ... }']
  const required = fields.filter(isRequired)
  const holders = [...new Set([...required, ...fields])].filter((field) => {
    const type = checker.getTypeOfSymbol(field)
    // `crash: true` asks for crashes, and not for one of their flags.
    const isFlag = required.length > 0 && /^(?:true|false)$/.test(given?.getText() ?? '')
    return given && !isFlag && fits(checker, given, type)
  })
  const mentioned = fields.filter(({ name }) => given?.getText().includes(`'${name}'`))
  const names = (given ? nodesIn(given) : []).filter(ts.isStringLiteralLike).map(({ text }) => `'${text}'`)
  const written = (holder?: ts.Symbol): string => {
    const shown = [...new Set([...required, ...(holder ? [holder] : mentioned)])]
    const entries = (shown.length > 0 ? shown : fields.slice(0, 1)).map((field) => {
      const choices = examplesOf(
        checker,
        checker.getTypeOfSymbol(field),
        field === holder ? given : undefined,
        depth + 1,
      )
      // To name a flag, as in `'NX'`, is to ask for it.
      const wanted = mentioned.includes(field) ? [...names, 'true'] : names
      const value = choices.find((choice) => wanted.some((name) => choice.includes(name))) ?? choices[0]
      return `${isName(field.name) ? field.name : `'${field.name}'`}: ${value}`
    })
    return `{ ${(entries.length > maxExamples ? [...entries.slice(0, maxExamples), '...'] : entries).join(', ')} }`
  }
  return required.length === 0 && holders.length > 0 ? holders.map(written) : [written(holders[0])]
}

/** A single parameter is destructured, as the manual does it. */
function parametersOf(checker: ts.TypeChecker, { parameters }: ts.Signature): string {
  const isSingle = parameters.length === 1 || parameters[1]?.name === 'params'
  const keys = isSingle ? namesOf(fieldsOf(checker, checker.getTypeOfSymbol(parameters[0]))) : []
  const usual = keys.filter((key) => !/^(?:messages|stabilised|spawn|self|step)$/.test(key)).slice(0, 2)
  return usual.length > 0 ? `{ ${usual.join(', ')} }` : namesOf(parameters).join(', ')
}

/** The example in the documentation of the function that is called, if it is one line. */
export function documentedCall(checker: ts.TypeChecker, call: ts.CallExpression): string | undefined {
  const tags = signatureOf(checker.getTypeAtLocation(call.expression))?.getJsDocTags() ?? []
  const examples = tags.filter(({ name }) => name === 'example').map(({ text }) => ts.displayPartsToString(text))
  return examples.find((each) => !each.includes('\n') && each.startsWith(call.expression.getText()))
}
