/** Proposes the first notebook of a function from its types and its code. It runs nothing, so it has no rows yet. */
import { basename, dirname, join } from 'node:path'
import ts from 'typescript'
import type { FunctionChoice } from '../../../../common/editor/handlerNotebook.js'
import { quotedText } from '../../../../common/wording/source.js'
import type { NotebookProgram } from '../../../../runtime/language/types/notebookProgram.js'
import type { Draft, DraftAnswer, Template } from '../draft.js'
import { Clients } from './clients.js'
import { replacementsFor, variablesFor } from './dependencies.js'
import { type FoundHandler, functionsIn } from './fileHandlers.js'
import { implementingFiles } from './implementations.js'
import { Reach } from './reach.js'
import { schemasFor } from './schema.js'
import { Use, Uses } from './uses.js'
import { Values } from './values.js'

/** @param notebook an empty notebook beside the function's file */
export function handlerNotebookIn(notebook: NotebookProgram, { path, name }: FunctionChoice): DraftAnswer {
  for (const each of [path, ...implementingFiles(path)]) notebook.include(each)
  const { program } = notebook
  const file = program.getSourceFile(path)
  // The checker gives each node its parent.
  const reach = new Reach(program.getTypeChecker())
  const all = file ? functionsIn(file) : []
  const usable = all.filter(({ standIns }) => standIns.length > 0)
  const exact = all.filter((each) => each.name === name)
  const named = exact.length > 0 ? exact : all.filter((each) => each.name.endsWith(`.${name}`) || each.ownName === name)
  const [found, other] = name === undefined ? usable : named
  const draft = file && found && other === undefined ? draftOf(found, program, file, reach) : undefined
  if (!draft || draft.standIns.length === 0) return { functions: usable.map((each) => each.name) }
  const isImplied = found.name === 'default' || found.name === stemOf(path)
  const suffix = isImplied ? '' : `.${found.name.replace(/[^\p{L}\d_$.]+/gu, '-').replace(/-$/, '')}`
  return { path: join(dirname(path), `${stemOf(path)}${suffix}.protocol.md`), draft }
}

const stemOf = (path: string): string => basename(path).replace(/\.[^.]+$/, '')

function draftOf(handler: FoundHandler, program: ts.Program, file: ts.SourceFile, reach: Reach): Draft {
  reach.add(handler.value)
  const uses = new Uses(reach)
  const clients = new Clients(program, file, reach)
  const clues = reach.clues()
  const values = new Values(reach.checker, clues, clients)
  const call = new Call(handler, uses, values)
  const run = call.lines()
  clients.isClosed = true
  const usesOfResults = (callee: RegExp) => reach.calls(callee).reduce((use, each) => uses.of(each, use), new Use())
  const json = usesOfResults(/^JSON\.parse$/)
  const reply = usesOfResults(/^fetch$/).fields.get('json')?.result ?? new Use()
  const words = [...reach.nodes].flatMap((node) =>
    ts.isIdentifier(node) || ts.isStringLiteralLike(node) || ts.isTemplateLiteralToken(node)
      ? node.text.split(/\W+/)
      : [],
  )
  const [schema = [], ...otherSchemas] = schemasFor(dirname(file.fileName), words).map((sources) =>
    sources.map((each) => ('sql' in each ? each.sql : clients.specifierOf(each.path))),
  )
  return {
    title: handler.name === 'default' ? stemOf(file.fileName) : handler.name,
    standIns: [...new Set([...handler.standIns, ...clients.standIns])].sort(),
    schema,
    otherSchemas,
    leftOut: [],
    additions: [],
    addresses: [],
    constants: [...clients.constants],
    run,
    clues: {
      ...clues,
      json: json.as.has('value') ? values.of(undefined, { name: 'data', use: json }) : undefined,
      reply: values.of(undefined, { name: 'data', use: reply }),
      hashFields: [...usesOfResults(/\.hgetall$/i).fields.keys()],
    },
    replaceable: replacementsFor(uses, values),
    slots: values.slots,
    ...variablesFor(program, file, reach.secrets),
    replaced: [],
    ignore: [],
    isRandom: false,
    rows: {},
    keys: {},
    web: {},
  }
}

/** Writes the function `run`, which calls the handler once. */
class Call {
  /** The methods of a response, as that of Express, that the handler calls. */
  readonly #replies = new Set<string>()
  #hasResponse = false

  constructor(
    readonly handler: FoundHandler,
    readonly uses: Uses,
    readonly values: Values,
  ) {
    values.clients.argumentsOf = (declaration) => this.#arguments(declaration.parameters).join(', ')
  }

  lines(): Template[] {
    const { clients } = this.values
    const { code, value } = this.handler
    const callee = this.#callee()
    clients.isInCall = true
    const given = this.#arguments(code.parameters)
    clients.isInCall = false
    // A wrapper passes errors to the third argument.
    if (this.#hasResponse && value !== code && given.length === 2) given.push('send')
    // The type of its variable may demand arguments that the function does not take.
    const declared = ts.isExpression(code) ? this.values.checker.getContextualType(code) : undefined
    const lacksArguments = declared?.getCallSignatures().some(({ parameters }) => parameters.length > given.length)
    const isChecked = value === code && !this.handler.route && !lacksArguments
    const call = `${isChecked ? callee : `(${callee} as (...args: unknown[]) => Promise<unknown>)`}(${given.join(', ')})`
    const { transaction } = clients
    const whole = transaction && 'begin' in transaction ? `${transaction.begin}((tx) => ${call})` : call
    if (transaction && 'pool' in transaction) return this.#withConnection(transaction.pool, call)
    if (!this.#hasResponse) return [`const run = async () => ${whole}`]
    return [
      'async function run() {',
      '  const sent: unknown[] = []',
      '  const send = (...parts: unknown[]): object => (sent.push(...parts), res)',
      `  const res = { ${[...this.#replies].map((name) => `${name}: ${name === 'locals' ? this.#locals : 'send'}`).join(', ')} }`,
      `  await ${whole}`,
      '  return sent',
      '}',
    ]
  }

  #locals = '{}'

  /** A function that gets a connection, and begins no transaction on it, leaves that to its caller. */
  #withConnection(pool: string, call: Template): Template[] {
    const begins = [...this.uses.reach.nodes].some(
      (node) => ts.isStringLiteralLike(node) && /^\s*begin\b/i.test(node.text),
    )
    return [
      'async function run() {',
      `  const tx = await ${pool}.connect()`,
      '  try {',
      ...(begins
        ? [`    return await ${call}`]
        : [
            "    await tx.query('begin')",
            `    const result = await ${call}`,
            "    await tx.query('commit')",
            '    return result',
            '  } catch (error) {',
            "    await tx.query('rollback')",
            '    throw error',
          ]),
      '  } finally {',
      '    tx.release()',
      '  }',
      '}',
    ]
  }

  #callee(): string {
    const { clients } = this.values
    const { keys, owner, route } = this.handler
    const app = clients.declare('app', `import(${quotedText(clients.specifierOf(clients.file.fileName))})`)
    const whole = [app, ...keys].join('.')
    if (route) {
      const test = `route?.path === ${quotedText(route.path)} && route.methods.${route.method}`
      return clients.declare(
        'handle',
        `Object(${whole}).stack.find(({ route }: any) => ${test}).route.stack.at(-1).handle`,
      )
    }
    if (!owner) return whole
    const made = `new ${[app, ...keys.slice(0, -1)].join('.')}(${clients.constructorArguments(owner)})`
    return `${clients.declare('instance', made)}.${keys.at(-1)}`
  }

  #arguments(all: readonly ts.ParameterDeclaration[]): Template[] {
    const parameters = all.filter(({ name }) => name.getText() !== 'this')
    const needed = parameters.findLastIndex((each) => !each.initializer && !each.questionToken && !each.dotDotDotToken)
    // An object of options with a default is left to that.
    return parameters
      .slice(0, needed + 1)
      .map((each, at) => (each.initializer ? 'undefined' : this.#argument(each, at)))
  }

  #argument(parameter: ts.ParameterDeclaration, at: number): Template {
    const { values } = this
    const name = ts.isIdentifier(parameter.name) ? parameter.name.text.replace(/^_/, '') : 'input'
    const use = this.uses.ofDeclared(parameter)
    const cast =
      parameter.getSourceFile().fileName.match(/tsx?$/) || parameter.parent.getFullText().includes('@param')
        ? ' as never'
        : ''
    if (at === 1 && /^(res|response|reply)$/.test(name) && values.clients.isInCall) {
      this.#hasResponse = true
      this.#noteReplies(use)
      return `res${cast}`
    }
    if (name === 'next' && this.#hasResponse) return 'send'
    values.isExact = true
    const wanted = { name, use, rule: parameter.getText() }
    const method = /^(GET|POST|PUT|PATCH|DELETE)$/.exec(this.handler.name)?.[0]
    const isRequest = at === 0 && method && /^req/.test(name) && values.clients.isInCall
    const value = isRequest
      ? values.request(wanted, method)
      : values.of(values.checker.getTypeAtLocation(parameter), wanted)
    return values.isExact || !cast ? value : `${/^(async )?\(/.test(value) ? `(${value})` : value}${cast}`
  }

  #noteReplies(use: Use): void {
    for (const [name, member] of use.fields) {
      if (name === 'locals') this.#locals = this.values.of(undefined, { name, use: member })
      if (member.result || name === 'locals') this.#replies.add(name)
      for (const result of [member.result ?? [], ...member.keyed.values()].flat()) this.#noteReplies(result)
    }
  }
}
