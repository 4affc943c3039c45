/** Makes up one value of a type, as source text with slots. Where the type says nothing, the uses of the value decide. */
import ts from 'typescript'
import { membersOf } from '../../../../runtime/language/summary.js'
import { isUnknown } from '../../reading/samples.js'
import {
  type Clues,
  isId,
  literalsFor,
  normal,
  objectText,
  type Scalar,
  type Slot,
  slotMark,
  sourceOf,
  type Template,
  times,
} from '../draft.js'
import { idFor, secret, textFor } from '../names.js'
import type { Clients } from './clients.js'
import { isOfProject } from './reach.js'
import { Use, type Wanted } from './uses.js'

const maxDepth = 8
/** An object with more required fields than this gets only those that are read. */
const maxFields = 16

const numeric =
  /amount|quantity|qty|count|price|total|cost|points|credits|balance|seats|limit|score|rating|ttl|seconds/i

/** Flags that keep a function from its work. */
const hindering = /dry|skip|disabled|preview|simulate|mock|read.?only|aborted|deleted|banned|blocked|revoked|expired/i

export class Values {
  readonly slots: Slot[] = []
  /** False once a value has been made that its type does not admit. */
  isExact = true

  constructor(
    readonly checker: ts.TypeChecker,
    readonly clues: Pick<Clues, 'read' | 'literals'>,
    readonly clients: Clients,
  ) {}

  of(declared: ts.Type | undefined, wanted: Wanted): Template {
    const { checker } = this
    const { use, depth = 0 } = wanted
    if (depth > maxDepth) return this.#inexact('undefined')
    const client = this.clients.find(declared, wanted)
    if (client) return this.#inexact(client)
    const present = declared && !isUnknown(declared) ? checker.getNonNullableType(declared) : undefined
    // A cast narrows a union or a dictionary.
    const isVague =
      !present || (use.type && (present.getStringIndexType() || (use.fields.size > 0 && present.isUnion())))
    const type = isVague ? use.type && checker.getNonNullableType(use.type) : present
    if (isVague && present) this.isExact = false
    return type && !isUnknown(type) ? this.#typed(type, wanted) : this.#untyped(wanted)
  }

  #inexact(text: Template): Template {
    this.isExact = false
    return text
  }

  #slot({ name, isOptional }: Wanted, [value, ...others]: readonly Scalar[], accepts?: Slot['accepts']): Template {
    const all = [...new Set([...others.filter((each) => each !== value), ...(isOptional ? [undefined] : [])])]
    return slotMark(this.slots.push({ name, value, others: all, ...(accepts && { accepts }) }) - 1)
  }

  #typed(type: ts.Type, wanted: Wanted): Template {
    const { checker } = this
    const { flags } = type
    const members = membersOf(type)
    const literals = members.flatMap((each) => (each.isStringLiteral() || each.isNumberLiteral() ? each.value : []))
    if (members.some((each) => each.flags & ts.TypeFlags.EnumLiteral)) this.isExact = false
    const compared = this.#literals(wanted).filter((each) => literals.some((literal) => literal === each))
    if (literals.length > 0) return this.#slot(wanted, [...new Set([...compared, ...literals])].slice(0, 6))
    const isOff = wanted.isOptional || hindering.test(wanted.name)
    if (flags & ts.TypeFlags.Boolean) return this.#slot(wanted, [!isOff, isOff])
    if (flags & ts.TypeFlags.BooleanLiteral) return checker.typeToString(type)
    if (type.isUnion()) {
      const fits = (each: ts.Type) => [...wanted.use.fields.keys()].every((key) => each.getProperty(key))
      return this.#typed(members.find(fits) ?? members[0], wanted)
    }
    if (flags & ts.TypeFlags.String) return this.#string(wanted, 'string')
    if (flags & ts.TypeFlags.Number) return this.#number(wanted)
    if (flags & ts.TypeFlags.BigInt) return '1n'
    if (flags & (ts.TypeFlags.Never | ts.TypeFlags.Void)) return this.#inexact('undefined')
    if (flags & ts.TypeFlags.TemplateLiteral) return this.#inexact(this.#string(wanted, 'string'))
    if (flags & ts.TypeFlags.Instantiable)
      return this.#inexact(this.of(checker.getBaseConstraintOfType(type), deeper(wanted)))
    const branded = type.isIntersection() && type.types.find((part) => !(part.flags & ts.TypeFlags.Object))
    if (branded) return this.#inexact(this.#typed(branded, wanted))
    if (checker.isArrayType(type) || checker.isTupleType(type)) {
      const item = { ...deeper(wanted), use: wanted.use.item ?? new Use() }
      const items = checker.getTypeArguments(type as ts.TypeReference)
      return `[${items.map((each) => this.of(each, item)).join(', ')}]`
    }
    const [signature] = type.getCallSignatures()
    if (signature && (wanted.use.result || wanted.use.fields.size === 0))
      return this.#function(signature.getReturnType(), wanted)
    return this.#instance(type, wanted) ?? this.#object(type, wanted)
  }

  /** Of the classes that every program has. */
  #instance(type: ts.Type, wanted: Wanted): Template | undefined {
    const name = type.getSymbol()?.name
    if (name === 'Date') return `new Date(${this.#slot(wanted, dates(wanted.name))})`
    if (name === 'Promise') return `Promise.resolve(${this.of(this.checker.getAwaitedType(type), deeper(wanted))})`
    if (name === 'Decimal') return this.#inexact(this.#number(wanted))
    if (name === 'Buffer' || name === 'Uint8Array') return "Buffer.from('data')"
    if (name === 'Map' || name === 'Set') return this.#inexact(`new ${name}()`)
    if (name === 'FormData' || name === 'URLSearchParams') return this.#inexact(this.form(wanted.use))
    return type.getProperty('bodyUsed') && type.getProperty('method') ? this.request(wanted, 'POST') : undefined
  }

  #entries(use: Use, getter: string): [string, Template][] {
    const keyed = [...(use.fields.get(getter)?.keyed ?? [])]
    return keyed.map(([name, each]) => [name, this.#string({ name, use: each }, 'string')])
  }

  form(use: Use): Template {
    const entries = this.#entries(use, 'get')
    const fields = use.type?.getProperty('get') ? [] : (use.type?.getProperties() ?? [])
    for (const { name } of fields) entries.push([name, this.#string({ name, use: new Use() }, 'string')])
    return `new URLSearchParams(${objectText(entries)})`
  }

  /** A `Request` of the Fetch API, with the parts that are read. */
  request(wanted: Wanted, method: string): Template {
    const { use } = wanted
    const [parsed, text, form] = ['json', 'text', 'formData'].map((key) => use.fields.get(key)?.result)
    const json = parsed ?? (text && (text.parsed ?? new Use()))
    const query = ['url', 'nextUrl'].map((key) => use.fields.get(key)?.fields.get('searchParams')).find(Boolean)
    const url = query ? `\`http://localhost/?\${${this.form(query)}}\`` : "'http://localhost/'"
    const body = form ? this.form(form) : json && `JSON.stringify(${this.of(undefined, { name: 'body', use: json })})`
    const headers = this.#entries(use.field('headers'), 'get').map(([name, value]): [string, Template] => [
      name,
      (body && /signature|hmac/i.test(name) && this.#signatureOf(body)) || value,
    ])
    const init: [string, Template][] = [['method', `'${method}'`]]
    if (headers.length > 0) init.push(['headers', objectText(headers)])
    if (body) init.push(['body', body])
    const request = `new Request(${url}, ${objectText(init)})`
    const extras = [...use.fields].flatMap(([name, each]): [string, Template][] => {
      if (name === 'nextUrl') return [[name, `new URL(${url})`]]
      return name in Request.prototype ? [] : [[name, this.of(undefined, { name, use: each, depth: 1 })]]
    })
    return this.#inexact(extras.length > 0 ? `Object.assign(${request}, ${objectText(extras)})` : request)
  }

  /** As the code computes it, if it does so with an HMAC. */
  #signatureOf(body: Template): Template | undefined {
    const { reach } = this.clients
    const [hash, encoding] = [/\bcreateHmac$/, /\.digest$/].map((callee) => {
      const given = reach.calls(callee)[0]?.arguments[0]
      return given && reach.literalOf(given)
    })
    if (!hash) return undefined
    const hmac = `${this.clients.declare('nodeCrypto', "import('node:crypto')")}.createHmac(${sourceOf(hash)}, '${secret}')`
    const signature = `${hmac}.update(${body}).digest(${sourceOf(encoding ?? 'hex')})`
    const isPrefixed = [...reach.nodes].some((node) => Object(node).text === `${hash}=`)
    return isPrefixed ? `${sourceOf(`${hash}=`)} + ${signature}` : signature
  }

  #object(type: ts.Type | undefined, wanted: Wanted): Template {
    const { use } = wanted
    const properties = type?.getProperties().filter(({ name }) => !/^(__@|#)/.test(name)) ?? []
    const isOptional = ({ flags }: ts.Symbol) => (flags & ts.SymbolFlags.Optional) !== 0
    const typeOf = (property: ts.Symbol) => this.checker.getTypeOfSymbol(property)
    const required = properties.filter((each) => !isOptional(each))
    const isLarge = required.length > maxFields
    const isPartial = isLarge || required.some((each) => typeOf(each).getCallSignatures().length > 0)
    const isData = (each: ts.Symbol) => !isLarge || each.declarations?.some((at) => isOfProject(at.getSourceFile()))
    const isRead = (each: ts.Symbol) =>
      this.clues.read.includes(normal(each.name)) && isData(each) && typeOf(each).getCallSignatures().length === 0
    const isNeeded = (each: ts.Symbol) => use.fields.has(each.name) || (!isPartial && !isOptional(each)) || isRead(each)
    // An object whose fields are all optional is often passed on whole, as the changes of an update are.
    const kept = properties.some(isNeeded) || isPartial ? properties.filter(isNeeded) : properties.slice(0, 1)
    const names = new Set([...kept.map(({ name }) => name), ...[...use.fields.keys()].filter((name) => !(name in {}))])
    if (isPartial || names.size > kept.length) this.isExact = false
    const fields = [...names].map((name): [string, Template] => {
      const property = kept.find((each) => each.name === name)
      const rule = property?.declarations?.[0]?.getText() ?? ''
      const isText = wanted.isText || /^(params|query|headers|cookies)$/.test(name)
      const part = { ...deeper(wanted), name, use: use.fields.get(name) ?? new Use(), rule, isText }
      return [
        name,
        this.of(property && typeOf(property), { ...part, isOptional: property ? isOptional(property) : false }),
      ]
    })
    return objectText(fields)
  }

  #function(returned: ts.Type | undefined, wanted: Wanted): Template {
    const { use, name } = wanted
    const result = use.result ?? new Use()
    this.isExact = false
    if (use.as.has('wrapper'))
      return result.as.has('awaited') ? '(work: () => unknown) => work()' : '(inner: unknown) => inner'
    const keyed = [...use.keyed].map(([key, each]): [string, Template] => [
      key,
      this.of(undefined, { ...deeper(wanted), name: key, use: each, isText: true }),
    ])
    if (keyed.length > 0) return `(key: never) => (${objectText(keyed)})[key]`
    const isAsync = result.as.has('awaited') || returned?.getSymbol()?.name === 'Promise'
    const isUsed = result.as.has('value')
    if (isUsed && !isAsync && /^(json|text)$/.test(name) && result.fields.size === 0)
      return '(...reply: unknown[]) => reply'
    const type = returned && this.checker.getAwaitedType(returned)
    const resultName = result.name && isId(result.name) ? result.name : name.replace(/^get(?=[A-Z])/, '')
    const value = isUsed ? this.of(type, { ...deeper(wanted), name: resultName, use: result }) : undefined
    if (use.as.has('constructor')) return `function () { return ${value ?? '{}'} }`
    return `${isAsync ? 'async ' : ''}() => ${value?.startsWith('{') ? `(${value})` : (value ?? '{}')}`
  }

  #untyped(wanted: Wanted): Template {
    const { use, name } = wanted
    const fields = [...use.fields.keys()]
    if (use.result) return this.#function(undefined, wanted)
    if (
      fields.some((key) => !(key in String.prototype || key in Number.prototype || key in [])) ||
      fields.includes('sub')
    )
      return this.#object(undefined, wanted)
    const isString = fields.some((key) => key in String.prototype && !(key in []))
    if (!isString && (use.item || fields.some((key) => key in [] && !(key in String.prototype))))
      return `[${this.of(undefined, { ...deeper(wanted), use: use.item ?? new Use() })}]`
    if (/^(body|data|input|payload|options|params|query)$/.test(name) && !isString) return '{}'
    if (isString || wanted.isText || use.as.has('date')) return this.#string(wanted, 'any')
    if (/^(is|has|should|dry|skip)[A-Z_]/.test(name)) return this.#slot(wanted, [false, true])
    const isNumber = use.as.has('number') || numeric.test(name) || isId(name) || use.literals.includes('number')
    return isNumber ? this.#number(wanted, 'any') : this.#string(wanted, 'any')
  }

  #number({ rule = '', ...wanted }: Wanted, accepts?: 'any'): Template {
    if (isId(wanted.name)) return this.#slot(wanted, [idFor(wanted.name), 1, 2, ...(accepts ? ['1'] : [])], accepts)
    const least = Number(/\.(?:min|gte)\((\d+)/.exec(rule)?.[1] ?? 1) || 1
    const limits = this.#literals(wanted).filter((each): each is number => typeof each === 'number' && each > 1)
    return this.#slot(wanted, [least, ...limits, 100], accepts)
  }

  #string(wanted: Wanted, accepts: 'string' | 'any'): Template {
    const { name, use, rule = '' } = wanted
    if (use.as.has('date') || /\.date(time)?\(/.test(rule)) {
      const time = /\.datetime\(/.test(rule) ? 'T00:00:00Z' : ''
      return this.#slot(
        wanted,
        dates(name).map((day) => day + time),
      )
    }
    const literals = this.#literals(wanted).filter(
      (each) => typeof each === 'string' && !/^(string|undefined|)$/.test(each),
    )
    const isNumeral = use.as.has('number') || numeric.test(name)
    const text = isNumeral && !isId(name) ? '1' : textFor(name, rule)
    return this.#slot(wanted, [...literals, text, ...(isId(name) ? ['1', '2'] : [])], accepts)
  }

  #literals({ use, name }: Wanted): Scalar[] {
    return [...use.literals, ...literalsFor(this.clues, name)]
  }
}

const deeper = ({ isOptional, ...wanted }: Wanted): Wanted => ({ ...wanted, depth: (wanted.depth ?? 0) + 1 })

const dates = (name: string): string[] =>
  /end|until|^to$|out|expir/i.test(name) ? ['2030-01-04', times.past] : [times.future, times.past]
