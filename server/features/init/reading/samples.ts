/** Proposes a few values of a type, as source text. Where the type says nothing, the uses of the value decide. */
import ts from 'typescript'
import { membersOf } from '../../../runtime/language/summary.js'
import type { Sparse } from '../draft.js'
import { type Clues, isUsed, listMethods, type Uses } from './clues.js'
import { written, writtenKey } from './code.js'
import { combined, countOf, type Field, maxSamples } from './combinations.js'
import { itemOf, partOf, resultOf } from './paths.js'
import { numbers, strings } from './scalars.js'

/** The value for which samples are proposed. */
export interface Wanted {
  readonly path: string
  /** Default sample for a string that the code never compares with anything. */
  readonly word: string
  /** Types of the objects that enclose the value. */
  readonly around?: readonly (ts.Type | undefined)[]
}

/** Of a union with more literal members than this, the machine may tell only a few apart. */
const maxMembers = 12
/** An object with more required fields than this gets only those that the machine reads. */
const maxFields = 8
/** Like {@link maxFields}, for a nested object none of whose fields the machine reads. */
const maxUnreadFields = 5
const maxItems = 4
const maxDepth = 6
/** Below this depth, a large object has only the fields that are known to be read. */
const maxFullDepth = 4

/** Samples of the standard library's classes. */
const builtIn: { readonly [name: string]: string | undefined } = {
  Date: 'new Date(0)',
  Map: 'new Map()',
  ReadonlyMap: 'new Map()',
  Set: 'new Set<never>()',
  ReadonlySet: 'new Set<never>()',
  RegExp: '/./',
  Uint8Array: 'new Uint8Array()',
  ArrayBuffer: 'new ArrayBuffer(0)',
}

const stringMethods =
  /^(trim\w*|to(Lower|Upper)Case|startsWith|endsWith|split|replace\w*|match|charAt|substring|pad\w+)$/

/** Adds a cast to a sample that is enough for the machine but does not satisfy its type. */
export const cast = (sample: string): string => `${sample.replaceAll(' as never', '')} as never`

export class Samples {
  /** Enums of the machine's file that the samples use. */
  readonly enums = new Set<string>()
  readonly sparse: Sparse[] = []
  /** The literal members of the unions seen so far, in order. */
  readonly #members: string[] = []
  /** The members in the type of a whole value, by its first sample. */
  readonly #membersBySample = new Map<string, readonly string[]>()

  /** @param exports exports of the machine's file */
  constructor(
    readonly checker: ts.TypeChecker,
    readonly clues: Clues,
    readonly exports: readonly ts.Symbol[],
  ) {}

  /** Returns at least one sample of a type. The first is the most ordinary: not null, not empty. */
  of(type: ts.Type | undefined, wanted: Wanted): string[] {
    const samples = this.#present(type, wanted)
    const mayLack = this.clues.mayBeMissing(wanted.path, !isUnknown(type)) && !samples.some(isMissing)
    return [...samples, ...(mayLack ? [isUnknown(type) ? 'undefined' : cast('undefined')] : [])]
  }

  /** The samples that the type allows. */
  #present(type: ts.Type | undefined, wanted: Wanted): string[] {
    const uses = this.clues.usesOf(wanted.path)
    const known = isUnknown(type) ? uses.storedAs : type
    return [
      ...new Set(known ? this.#track(wanted, () => this.#typed(known, uses, wanted)) : this.#untyped(uses, wanted)),
    ]
  }

  /** Samples of an event. Their field `type` is always `eventType`, even if the TypeScript type allows others. */
  ofEvent(eventType: string, type: ts.Type | undefined, wanted: Wanted): string[] {
    const declared = type?.getProperty('type')
    const types = declared ? membersOf(this.checker.getTypeOfSymbol(declared)) : []
    const member = types.find((each) => each.isStringLiteral() && each.value === eventType)
    const first = { key: 'type', values: [member ? this.#literal(member) : written(eventType)] }
    return this.#track(wanted, () =>
      type ? this.#object(type, wanted, first) : this.#combined([first, ...this.#readFields(wanted, 'type')]),
    )
  }

  /** The members of unions from which these samples were chosen, such as `tone: 'formal'`. */
  membersBehind(samples: readonly string[]): string[] {
    return [...new Set(samples.flatMap((sample) => this.#membersBySample.get(sample) ?? []))]
  }

  #track({ around }: Wanted, propose: () => string[]): string[] {
    const start = this.#members.length
    const samples = propose()
    if (!around) this.#membersBySample.set(samples[0], this.#members.slice(start))
    return samples
  }

  #noteMember(member: ts.Type, { path, word, around }: Wanted): void {
    if (!member.isLiteral() && !(member.flags & ts.TypeFlags.Null)) return
    if (around && !this.clues.mayRead(word)) return
    const key = around && path.endsWith(partOf('', word)) ? `${writtenKey(word)}: ` : ''
    this.#members.push(key + this.#literal(member).replace(' as never', ''))
  }

  #typed(type: ts.Type, uses: Uses, wanted: Wanted): string[] {
    const checker = this.checker
    const { flags } = type
    if (type.isUnion()) {
      const rank = (member: ts.Type) => (isAbsent(member) ? 2 : checker.typeToString(member) === 'false' ? 1 : 0)
      const isCompared = (member: ts.Type) => member.isLiteral() && uses.literals.includes(member.value as string)
      const members = type.types.toSorted((a, b) => rank(a) - rank(b))
      for (const member of members) this.#noteMember(member, wanted)
      // From a large union, such as all currencies, the machine distinguishes only the members that it names.
      // A table, however, may lack any of them.
      const isLong =
        members.filter((member) => member.isLiteral()).length > (uses.as.has('index') ? maxSamples : maxMembers)
      const other = members.find((member) => !isCompared(member))
      const kept = members.filter((each) => !isLong || !each.isLiteral() || isCompared(each) || each === other)
      // For a nested union that the machine does not inspect, one member is enough.
      const isObject = (member: ts.Type) => member.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection)
      const isAlike = (member: ts.Type) =>
        wanted.around && uses.fields.size === 0 && isObject(member) && member !== kept.find(isObject)
      const lists = kept.filter((member) => !isAlike(member)).map((member) => this.#present(member, wanted))
      return [...lists.map(([first]) => first), ...lists.flatMap((list) => list.slice(1)).slice(0, maxSamples)]
    }
    if (flags & ts.TypeFlags.Null) return ['null']
    if (isAbsent(type)) return ['undefined']
    if (flags & ts.TypeFlags.Never) return [cast('undefined')]
    if (flags & (ts.TypeFlags.Literal | ts.TypeFlags.BooleanLiteral)) {
      // It may be the tag of an object in a union.
      this.#noteMember(type, wanted)
      return [this.#literal(type)]
    }
    if (flags & ts.TypeFlags.String) return this.#strings(uses, wanted)
    if (flags & ts.TypeFlags.Number) return numbers(uses)
    if (flags & ts.TypeFlags.BigInt) return ['1n']
    if (flags & ts.TypeFlags.TemplateLiteral) return [cast(written((type as ts.TemplateLiteralType).texts.join('1')))]
    if (flags & ts.TypeFlags.Instantiable)
      return this.#present(checker.getBaseConstraintOfType(type), wanted).slice(0, 2).map(cast)
    const branded = type.isIntersection() && type.types.find((part) => !(part.flags & ts.TypeFlags.Object))
    if (branded) return this.#present(branded, wanted).map(cast)
    if (!(flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection | ts.TypeFlags.NonPrimitive))) return [cast('1')]
    return this.#structured(type, wanted)
  }

  #structured(type: ts.Type, wanted: Wanted): string[] {
    const checker = this.checker
    const { path, word, around = [] } = wanted
    const inside = { path: itemOf(path), word, around: [...around, type] }
    if (checker.isArrayType(type)) {
      const [item] = checker.getTypeArguments(type as ts.TypeReference)
      return item.flags & ts.TypeFlags.Never || around.includes(item) || around.length >= maxDepth
        ? ['[]']
        : this.#lists(this.#present(item, inside), path)
    }
    if (around.includes(type) || around.length >= maxDepth) return [cast('{}')]
    if (checker.isTupleType(type)) {
      const items = checker.getTypeArguments(type as ts.TypeReference)
      return [`[${items.map((item) => this.of(item, inside)[0]).join(', ')}]`]
    }
    const className = type.getSymbol()?.name ?? ''
    if (Object.hasOwn(builtIn, className) && type.getSymbol()?.declarations?.[0]?.getSourceFile().isDeclarationFile)
      return [builtIn[className]!]
    if (className === 'Promise') return [`Promise.resolve(${this.of(checker.getAwaitedType(type), inside)[0]})`]
    if (['name', 'message', 'stack'].every((key) => type.getProperty(key)))
      return className === 'Error' ? [plainError] : this.errors(wanted, type).map(cast)
    const [signature, ...overloads] = type.getCallSignatures()
    if (!signature) return this.#object(type, wanted)
    const stub = this.#stub(signature.getReturnType(), { ...inside, path: resultOf(path) })
    const isExact =
      overloads.length === 0 && type.getProperties().length === 0 && !checker.getTypePredicateOfSignature(signature)
    return [isExact ? stub : cast(`(${stub})`)]
  }

  /** Sample errors, with the fields that the machine reads and the messages that it looks for. */
  errors(wanted: Wanted, type?: ts.Type): string[] {
    const inside = { ...wanted, around: [...(wanted.around ?? []), type] }
    const fields = [...this.clues.usesOf(wanted.path).fields].flatMap((key) => {
      const isOrdinary =
        (key === 'cause' || key in new Error()) && this.clues.usesOf(partOf(wanted.path, key)).literals.length === 0
      const property = type?.getProperty(key)
      return isOrdinary ? [] : [this.#field(key, property && this.checker.getTypeOfSymbol(property), inside)]
    })
    return fields.length === 0
      ? [plainError]
      : this.#combined(fields).map((each) => `Object.assign(${plainError}, ${each})`)
  }

  #stub(result: ts.Type | undefined, wanted: Wanted): string {
    const isAsync = result?.getSymbol()?.name === 'Promise'
    const value = isAsync ? this.checker.getAwaitedType(result) : result
    const [sample] =
      isUnknown(value) && !isUsed(this.clues.usesOf(wanted.path)) ? ['undefined'] : this.of(value, wanted)
    return `${isAsync ? 'async ' : ''}() => ${sample === 'undefined' ? '{}' : sample.startsWith('{') ? `(${sample})` : sample}`
  }

  #object(type: ts.Type, wanted: Wanted, first?: Field): string[] {
    const checker = this.checker
    const inside = { ...wanted, around: [...(wanted.around ?? []), type] }
    const properties = type.getProperties().filter(({ name }) => name !== first?.key)
    const isOptional = ({ flags }: ts.Symbol) => (flags & ts.SymbolFlags.Optional) !== 0
    const isMethod = (property: ts.Symbol) => checker.getTypeOfSymbol(property).getCallSignatures().length > 0
    const required = properties.filter((property) => !isOptional(property))
    const read = this.clues.usesOf(wanted.path).fields
    const isInstance = ((type.getSymbol()?.flags ?? 0) & ts.SymbolFlags.Class) !== 0
    const isNested = inside.around.length > 1
    const isLarge =
      required.length > (isNested && read.size === 0 ? maxUnreadFields : maxFields) ||
      (isNested && required.filter(isMethod).length > 2)
    const isResult = wanted.path.includes(resultOf(''))
    const isPartial =
      isInstance || isLarge || (isResult && required.length > 2) || required.some(({ name }) => name.startsWith('__@'))
    const fields = properties.flatMap((property): Field[] => {
      const isRead = read.has(property.name)
      // The data-flow analysis is incomplete, so a required field is kept if anything with its name is read.
      const isNamed = this.clues.mayRead(property.name)
      const mayBeRead = isRead || (isNamed && inside.around.length <= maxFullDepth)
      if (isOptional(property) ? !isRead : isPartial && !mayBeRead) return []
      const declared = checker.getTypeOfSymbol(property)
      const { key, values: proposed } = this.#field(property.name, declared, inside)
      const values = isUnknown(declared) ? asDeclared(proposed, property) : proposed
      if (!isRead) return [{ key, values: isNested ? values.slice(0, 1) : values }]
      return [
        { key, values: values.map((value) => (value === 'undefined' && isOptional(property) ? undefined : value)) },
      ]
    })
    // For a type with an index signature, generate only the keys that the machine reads.
    const indexed = type.getStringIndexType()
    const entries = indexed ? this.#readFields(wanted, first?.key, indexed) : []
    const all = [...(first ? [first] : []), ...fields, ...entries.filter(({ key }) => !type.getProperty(key))]
    // Fields that the machine does not read vary only if that adds few samples.
    const isSmall = countOf(all) <= 4 || all.filter(({ values }) => values.length > 1).length === 1
    const samples = this.#combined(
      all.map(({ key, values }) => ({ key, values: isSmall || read.has(key) ? values : values.slice(0, 1) })),
    )
    // An event with a field `from` needs a cast: the type of inputs omits `from`, which names the sender of a message.
    const hasFrom = first !== undefined && all.some(({ key }) => key === 'from')
    return isPartial || hasFrom ? samples.map(cast) : samples
  }

  #combined(fields: readonly Field[]): string[] {
    const { samples, sparse } = combined(fields)
    if (sparse) this.sparse.push(sparse)
    return samples
  }

  #field(key: string, type: ts.Type | undefined, { path, around = [] }: Wanted): Field {
    return { key, values: this.of(type, { path: partOf(path, key), word: key, around }) }
  }

  #readFields(wanted: Wanted, except?: string, type?: ts.Type): Field[] {
    const inside = { ...wanted, around: [...(wanted.around ?? []), undefined] }
    // Code that follows a linked structure, such as `node.next`, would otherwise need an infinite sample.
    const isChain = (key: string) => wanted.path.endsWith(partOf(partOf('', key), key))
    const keys = [...this.clues.usesOf(wanted.path).fields].filter(
      (key) => key !== except && !(key in {}) && !isChain(key),
    )
    return keys.map((key) => this.#field(key, type, inside))
  }

  #untyped(uses: Uses, wanted: Wanted): string[] {
    const { path, word, around = [] } = wanted
    const fields = [...uses.fields]
    const literalsOf = (kind: string) => uses.literals.some((literal) => typeof literal === kind)
    if (around.length > maxDepth) return [written(word)]
    if (uses.as.has('function'))
      return [this.#stub(undefined, { path: resultOf(path), word, around: [...around, undefined] })]
    const inside = { path: itemOf(path), word, around: [...around, undefined] }
    const list = () => this.#lists(this.#present(undefined, inside), path)
    if (uses.as.has('list') || fields.some((field) => listMethods.test(field))) return list()
    if (literalsOf('string') || fields.some((field) => stringMethods.test(field))) return this.#strings(uses, wanted)
    if (literalsOf('number') || uses.as.has('number') || /(index|idx)$/i.test(word) || fields.includes('toFixed'))
      return numbers(uses)
    if (fields.some((field) => !(field in String.prototype))) return this.#combined(this.#readFields(wanted))
    const itemFields = [...this.clues.usesOf(itemOf(path)).fields]
    if (itemFields.some((field) => !(field in String.prototype))) return list()
    if (fields.length === 0 && (literalsOf('boolean') || uses.as.has('condition'))) return ['true', 'false']
    return this.#strings(uses, wanted)
  }

  #strings(uses: Uses, { path, word }: Wanted): string[] {
    return strings(uses, word, Math.max(this.#longest(path), this.#longest(resultOf(partOf(path, 'trim')))))
  }

  #lists(items: readonly string[], path: string): string[] {
    const [first, ...others] = items.map((item) => `[${item}]`)
    const length = this.#longest(path)
    const long = length > 1 && length <= maxItems ? Array.from({ length }, (_, at) => items[at % items.length]) : []
    return [first, '[]', ...others, ...(long.length > 0 ? [`[${long.join(', ')}]`] : [])]
  }

  /** The length that a string or a list needs to pass all limits with which the machine compares it. */
  #longest(path: string): number {
    const { literals } = this.clues.usesOf(partOf(path, 'length'))
    return Math.max(0, ...literals.filter((literal) => typeof literal === 'number'))
  }

  #literal(type: ts.Type): string {
    const text =
      type.isStringLiteral() || type.isNumberLiteral() ? written(type.value) : this.checker.typeToString(type)
    const member = type.flags & ts.TypeFlags.EnumLiteral ? type.getSymbol()?.valueDeclaration : undefined
    if (!member) return text
    if (!ts.isEnumMember(member) || !ts.isIdentifier(member.name)) return cast(text)
    const isConst = ts.getCombinedModifierFlags(member.parent) & ts.ModifierFlags.Const
    const exported = this.exports.find(({ valueDeclaration }) => valueDeclaration === member.parent)
    if (!exported || isConst) return cast(text)
    this.enums.add(exported.name)
    return `${exported.name}.${member.name.text}`
  }
}

/** A type that is not in view, such as one of the DOM, counts as `any`. The declaration still shows what may be missing. */
function asDeclared(values: Field['values'], { valueDeclaration: at, flags }: ts.Symbol): Field['values'] {
  const type = at && (ts.isPropertySignature(at) || ts.isPropertyDeclaration(at)) ? at.type : undefined
  const members = type && ts.isUnionTypeNode(type) ? type.types : type ? [type] : []
  const absent = members.map((member) => member.getText()).filter(isMissing)
  if (flags & ts.SymbolFlags.Optional) absent.push('undefined')
  // A condition on such a value asks whether it is there.
  const isObject = absent.length > 0 && members.some(ts.isTypeReferenceNode) && values[0] === 'true'
  return [...new Set([...(isObject ? ['{}'] : values), ...absent])]
}

export const plainError = "new Error('failed')"

/** True if a type says nothing of its values. XState's stand-in for `unknown` is `{} | null | undefined`. */
export function isUnknown(type: ts.Type | undefined): boolean {
  if (!type || type.flags & (ts.TypeFlags.Any | ts.TypeFlags.Unknown)) return true
  return type.aliasSymbol?.name === 'NonReducibleUnknown'
}

const isMissing = (sample: string): boolean => /^(null|undefined)\b/.test(sample)

const isAbsent = ({ flags }: ts.Type): boolean =>
  (flags & (ts.TypeFlags.Null | ts.TypeFlags.Undefined | ts.TypeFlags.Void)) !== 0
