/** Makes what a function or a constructor gets from its caller: a pool, an ORM, or an instance of the project. */
import { dirname, posix, relative, sep } from 'node:path'
import ts from 'typescript'
import type { StandIn } from '../../../../common/editor/handlerNotebook.js'
import { quotedText } from '../../../../common/wording/source.js'
import { hasModifier, nodesIn } from '../../../../runtime/language/syntax.js'
import type { Constant, Template } from '../draft.js'
import { standInsBehind } from './fileHandlers.js'
import { implementationOf } from './implementations.js'
import { isOfProject, type Reach } from './reach.js'
import type { Wanted } from './uses.js'

interface Kind {
  /** Matches the name of its type, as it is written or as TypeScript prints it. */
  readonly type: RegExp
  /** Matches `name.method` of a parameter without a type. */
  readonly use?: RegExp
  readonly name: string
  readonly standIn: StandIn
  readonly value?: string
  /** What gives a callback a transaction. */
  readonly transaction?: string
}

const pool = "import('pg').then(({ Pool }) => new Pool())"

const kinds: readonly Kind[] = [
  {
    type: /^(pg\.)?(Pool|PoolClient|Client|ClientBase)\b/,
    use: /^(?!req|c\.|ctx)\w+\.query$/,
    name: 'pool',
    standIn: 'postgres',
    value: pool,
  },
  {
    type: /^(Knex\b|knex\.)/,
    use: /^(knex|trx)\./,
    name: 'knex',
    standIn: 'postgres',
    transaction: 'transaction',
    value: "import('knex').then(({ knex }) => knex({ client: 'pg', connection: {} }))",
  },
  {
    type: /^(postgres\.)?(Transaction)?Sql\b/,
    name: 'sql',
    standIn: 'postgres',
    transaction: 'begin',
    value: "import('postgres').then(({ default: connect }) => connect())",
  },
  {
    type: /^(Kysely|Transaction)</,
    name: 'kysely',
    standIn: 'postgres',
    transaction: 'transaction().execute',
    value:
      "Promise.all([import('kysely'), import('pg')]).then(([{ Kysely, PostgresDialect }, { Pool }]) => new Kysely({ dialect: new PostgresDialect({ pool: new Pool() }) }))",
  },
  {
    type: /^(NodePg|Pg)(Database|Transaction)\b/,
    name: 'orm',
    standIn: 'postgres',
    transaction: 'transaction',
    value: "import('drizzle-orm/node-postgres').then(({ drizzle }) => drizzle('postgres://localhost/app'SCHEMA))",
  },
  {
    type: /^PostgresJs(Database|Transaction)\b/,
    name: 'orm',
    standIn: 'postgres',
    transaction: 'transaction',
    value: "import('drizzle-orm/postgres-js').then(({ drizzle }) => drizzle('postgres://localhost/app'SCHEMA))",
  },
  {
    type: /^(Omit<)?(PrismaClient|(Prisma\.)?TransactionClient)\b/,
    use: /^prisma\./,
    name: 'prisma',
    standIn: 'postgres',
    transaction: '$transaction',
    value:
      "Promise.all([import(PRISMA), import('@prisma/adapter-pg')]).then(([{ PrismaClient }, { PrismaPg }]) => new PrismaClient({ adapter: new PrismaPg({}) }))",
  },
  {
    type: /^RedisClient(Type)?\b/,
    use: /^redis\w*\.[a-z]+[A-Z]/,
    name: 'client',
    standIn: 'redis',
    value: "import('redis').then(({ createClient }) => createClient().connect())",
  },
  {
    type: /^(IO)?Redis\b/,
    use: /^redis\w*\./,
    name: 'client',
    standIn: 'redis',
    value: "import('ioredis').then(({ default: Redis }) => new Redis())",
  },
]

const reserved = [
  'db',
  'cache',
  'web',
  'api',
  'run',
  'check',
  'protocol',
  'redis',
  'postgres',
  'res',
  'sent',
  'send',
  'tx',
]

export class Clients {
  readonly constants: Constant[] = []
  readonly standIns = new Set<StandIn>()
  /** Set if the function expects a transaction `tx`: the call that gives it one, or the pool to take a connection from. */
  transaction?: { readonly begin: string } | { readonly pool: string }
  /** While this is false, no transaction is under way, as in a constructor. */
  isInCall = false
  /** Set once the call is written. What stands in for a module gets no client. */
  isClosed = false
  /** Makes the arguments of a constructor. */
  argumentsOf: (declaration: ts.SignatureDeclaration) => Template = () => ''
  readonly #making = new Set<ts.Node>()
  /** The constant of each class. */
  readonly #instances = new Map<ts.Node, string>()

  constructor(
    readonly program: ts.Program,
    readonly file: ts.SourceFile,
    readonly reach: Reach,
  ) {}

  /** @returns the name of the constant */
  declare(wish: string, value: Template): string {
    const known = this.constants.find((each) => each.value === value)
    if (known) return known.name
    let name = wish
    for (let at = 2; reserved.includes(name) || this.constants.some((each) => each.name === name); at++)
      name = wish + at
    this.constants.push({ name, value })
    return name
  }

  /** How the notebook imports a file. */
  specifierOf(path: string): string {
    const specifier = posix.normalize(relative(dirname(this.file.fileName), path).replaceAll(sep, '/'))
    return specifier.startsWith('../') ? specifier : `./${specifier}`
  }

  #importOf = ({ fileName }: ts.SourceFile): string => `import(${quotedText(this.specifierOf(fileName))})`

  /** The expression for a value, if that is a client, or an object of the project that has one. */
  find(given: ts.Type | undefined, { name, use, rule = '' }: Wanted): Template | undefined {
    const { checker } = this.reach
    if (this.isClosed) return undefined
    const type = given && checker.getNonNullableType(given)
    const declaration = type?.getSymbol()?.declarations?.[0]
    if (declaration && ts.isClassDeclaration(declaration) && isOfProject(declaration.getSourceFile()))
      return this.#instanceOf(declaration)
    const implementation = type && !this.isInCall && implementationOf(type, this.program)
    if (implementation && !this.#making.has(implementation))
      return ts.isClassDeclaration(implementation) ? this.#instanceOf(implementation) : this.#resultOf(implementation)
    const members = type?.isUnionOrIntersection() ? [type, ...type.types] : type ? [type] : []
    const isKnown = type !== undefined && !(type.flags & ts.TypeFlags.Any)
    const names = isKnown
      ? members.flatMap((each) => [each.aliasSymbol, each.getSymbol()].map((symbol) => `${symbol?.name}<`))
      : []
    const written = /:\s*([^=]*)/.exec(rule)?.[1] ?? ''
    const calls = [...use.fields].flatMap(([key, each]) => (each.result || each.fields.size ? `${name}.${key}` : []))
    const hasMethods = !isKnown || type.getProperties().some((each) => each.flags & ts.SymbolFlags.Method)
    const kind =
      kinds.find((each) => hasMethods && [...names, written].some((text) => each.type.test(text))) ??
      kinds.find((each) => calls.some((call) => each.use?.test(call)))
    if (
      !kind ||
      (kind.name === 'pool' && !calls.some((call) => /\.(query|connect)$/.test(call)) && !/Pool/.test(written))
    )
      return undefined
    this.standIns.add(kind.standIn)
    const client = this.declare(kind.name, this.#exported(kind) ?? this.#made(kind))
    if (!this.isInCall) return client
    const isConnection = kind.name === 'pool' && !/\bPool\b/.test(written) && /client|conn|^tr?x/i.test(name + written)
    if (isConnection) this.transaction = { pool: client }
    else if (kind.transaction && /^tr?x|Transaction/.test(name + written) && !/Client \||\| Prisma/.test(written))
      this.transaction = { begin: `${client}.${kind.transaction}` }
    else return client
    return 'tx'
  }

  #made({ value = '' }: Kind): string {
    const files = this.program.getSourceFiles()
    const schemas = files.filter((each) => isOfProject(each) && /\bpgTable\(/.test(each.text))
    const generated = files.find(
      ({ text, fileName }) => /\/client\.ts$/.test(fileName) && /getPrismaClientClass/.test(text),
    )
    const needsSchema = value.includes('SCHEMA') && this.reach.calls(/\.query\.\w+\.find/).length > 0
    const tables = needsSchema ? schemas.map((each) => `...${this.declare('tables', this.#importOf(each))}`) : []
    return value
      .replace('SCHEMA', () => (needsSchema ? `, { schema: { ${tables.join(', ')} } }` : ''))
      .replace('PRISMA', () => quotedText(generated ? this.specifierOf(generated.fileName) : '@prisma/client'))
  }

  /** The project's own ORM has its schema, its plugins and its options. */
  #exported(kind: Kind): string | undefined {
    if (!kind.transaction) return undefined
    const { checker } = this.reach
    for (const file of this.program.getSourceFiles().filter(isOfProject))
      for (const statement of file.statements.filter(ts.isVariableStatement)) {
        const [{ name, initializer }] = statement.declarationList.declarations
        const isMade = initializer && /drizzle\(|Kysely|PrismaClient|knex\(|postgres\(/i.test(initializer.getText())
        if (!isMade || !hasModifier(statement, ts.SyntaxKind.ExportKeyword)) continue
        if (kind.type.test(checker.typeToString(checker.getTypeAtLocation(name))))
          return `${this.#importOf(file)}.then((module) => module.${name.getText()})`
      }
    return undefined
  }

  #instanceOf(declaration: ts.ClassDeclaration): Template | undefined {
    if (this.#instances.has(declaration)) return this.#instances.get(declaration)
    const file = declaration.getSourceFile()
    const hasClient = nodesIn(file)
      .filter(ts.isImportDeclaration)
      .some(({ moduleSpecifier: from }) => standInsBehind((from as ts.StringLiteral).text, file.fileName).length > 0)
    const hasCode = declaration.heritageClauses || declaration.members.some(ts.isMethodDeclaration)
    const isUsable = hasModifier(declaration, ts.SyntaxKind.ExportKeyword) && !this.#making.has(declaration)
    if (!hasClient || !hasCode || !isUsable || /Dto$/i.test(declaration.name?.text ?? '')) return undefined
    const name = declaration.name?.text ?? 'Instance'
    const key = hasModifier(declaration, ts.SyntaxKind.DefaultKeyword) ? `default: ${name}` : name
    const value = `${this.#importOf(file)}.then(({ ${key} }) => new ${name}(${this.constructorArguments(declaration)}))`
    const constant = this.declare(name[0].toLowerCase() + name.slice(1), value)
    this.#instances.set(declaration, constant)
    return constant
  }

  #resultOf(factory: ts.FunctionDeclaration): Template {
    this.#making.add(factory)
    this.reach.add(factory)
    const key = hasModifier(factory, ts.SyntaxKind.DefaultKeyword) ? 'default' : factory.name?.text
    const call = `module.${key}(${this.argumentsOf(factory)})`
    this.#making.delete(factory)
    return this.declare('made', `${this.#importOf(factory.getSourceFile())}.then((module) => ${call})`)
  }

  constructorArguments(declaration: ts.ClassLikeDeclaration): Template {
    const type = this.reach.checker.getTypeAtLocation(declaration)
    const symbol = type.getSymbol()
    const made = symbol && this.reach.checker.getTypeOfSymbol(symbol).getConstructSignatures()[0]?.declaration
    if (!made || !ts.isConstructorDeclaration(made) || !isOfProject(made.getSourceFile())) return ''
    const { isInCall } = this
    this.isInCall = false
    this.#making.add(declaration)
    this.reach.add(made)
    const text = this.argumentsOf(made)
    this.#making.delete(declaration)
    this.isInCall = isInCall
    return text
  }
}
