/** The settings that the scheduler knows, and those with which a connection starts. */
import type { Settings, TransactionIsolation } from '../../../library/stores/transactions/state.js'
import type { SchemaStatement } from './sources.js'
import { identifier, nodesIn, type Tree, unsupported } from './syntax.js'

/** A setting of the server, by its name. One without a value is not modelled, whatever its name. */
export type Parameter = readonly [name: string, value?: unknown]

/** Settings that change no result, or that have the value that we assume. */
const neutral =
  /^((application_name|client_min_messages|work_mem)=.*|client_encoding=utf-?8|timezone=(etc\/)?utc|\w+_timeout=0)$/

const unitsMs: Record<string, number> = { '': 1, ms: 1, s: 1000, min: 60_000, h: 3_600_000 }

/** The schemas of a search path, without those that are always searched, or never exist. */
const schemasIn = (path: unknown): string[] =>
  String(path)
    .split(',')
    .map((name) => name.trim().replaceAll('"', ''))
    .filter((name) => !['', '$user', 'extensions', 'pg_catalog', 'pg_temp'].includes(name))

/** A statement is planned once for all connections, so they have one search path. */
export const pathOf = (parameters: readonly Parameter[]): string[] =>
  schemasIn(parameters.filter(([name, value]) => name === 'search_path' && value).at(-1)?.[1] ?? 'public')

/** What SET or `set_config()` changes in its transaction. */
export function changeOf([name, value]: Parameter, isLocal: boolean, path: readonly string[]): Settings {
  const settings = settingOf([name, value], path)
  if (settings && Object.keys(settings).length === 0) return settings
  if (name === 'search_path' && schemasIn(value ?? '').length > 0) {
    const addition = `alter database app set search_path = ${schemasIn(value).map(identifier)}`
    unsupported(
      `it changes the search path, and all connections have the same. Add \`${addition}\` to the schema.`,
      addition,
    )
  }
  if (!settings || name.startsWith('default_'))
    unsupported(
      `it changes the setting ${name || 'ALL'}. Only SET TRANSACTION, the timeouts, and names with a dot are modelled. ` +
        'Give a default in the options of the connection.',
    )
  if (isLocal) return settings
  return unsupported(
    `it changes the setting ${name} for whoever uses the connection next. In a transaction, use SET LOCAL, or ` +
      'set_config(name, value, true).',
  )
}

/** @returns `undefined` if it is not modelled */
export function settingOf([given, value]: Parameter, path: readonly string[]): Settings | undefined {
  if (value === undefined) return undefined
  const [name, text] = [given.toLowerCase(), String(value).toLowerCase()]
  if (name.includes('.')) return { [name]: String(value) }
  if (name === 'search_path') return String(schemasIn(value)) === String(path) ? {} : undefined
  const [, count, unit] = /^(\d+) *(|ms|s|min|h)$/.exec(text) ?? []
  if (count && /^(lock|statement)_timeout$/.test(name))
    return { [name as 'lock_timeout']: Number(count) * unitsMs[unit] }
  if (name === 'default_transaction_isolation' && /^(read (un)?committed|repeatable read|serializable)$/.test(text))
    return { isolation: text.replace('uncommitted', 'committed') as TransactionIsolation }
  if (name === 'default_transaction_read_only' && /^(on|true|yes|1|off|false|no|0)$/.test(text))
    return { isReadOnly: /^(on|true|yes|1)$/.test(text) }
  return neutral.test(`${name}=${text}`) ? {} : undefined
}

/** The value in a SET. */
export const valueIn = ({ args }: Tree): string =>
  String(nodesIn(args, 'A_Const').map(({ sval, ival, fval }) => sval?.sval ?? fval?.fval ?? ival?.ival ?? 0))

/** Splits the option `options` of a connection, such as `-c lock_timeout=1s --search_path=shop`. */
export function parametersIn(options: unknown): Parameter[] {
  const words = String(options ?? '').match(/(\\.|\S)+/g) ?? []
  return words
    .filter((word) => word !== '-c')
    .map((word) => {
      const [, name, value] = /^(?:-c|--)?([^=]*)(?:=(.*))?$/.exec(word.replace(/\\(.)/g, '$1')) as RegExpExecArray
      return [name.replaceAll('-', '_'), value]
    })
}

/** What ALTER SYSTEM, ALTER DATABASE and ALTER ROLE leave for new connections. A later one overrides an earlier one. */
export function parametersOf(schema: readonly SchemaStatement[]): Parameter[] {
  const scopes = new Map(['system', 'all roles', 'database', 'role'].map((name) => [name, new Map<string, string>()]))
  const computed: Parameter[] = []
  for (const { tree, text } of schema) {
    // The body of a block or a function is only a text.
    if (tree.DoStmt || tree.CreateFunctionStmt)
      for (const [, name] of text.matchAll(/\balter\s+(?:system|database|role|user)\b[^;]*?\bset\s+([\w.%]+)/gi))
        computed.push([name])
    const { setstmt: set } = tree.AlterSystemStmt ?? tree.AlterDatabaseSetStmt ?? tree.AlterRoleSetStmt ?? {}
    if (!set) continue
    const scope = scopeOf(tree)
    const values = scopes.get(scope) ?? new Map<string, string>()
    scopes.set(scope, values)
    if (set.kind === 'VAR_RESET_ALL') values.clear()
    else if (set.kind === 'VAR_SET_CURRENT') computed.push([set.name])
    else if (set.kind === 'VAR_SET_VALUE') values.set(set.name, valueIn(set))
    else values.delete(set.name)
  }
  const given = [...scopes].flatMap(([scope, values]) =>
    // The role that the application connects as is unknown.
    [...values].map(([name, value]): Parameter => (scope.startsWith('of ') ? [`${name} ${scope}`] : [name, value])),
  )
  return [...given, ...computed]
}

function scopeOf(tree: Tree): string {
  const { role, database } = tree.AlterRoleSetStmt ?? {}
  if (tree.AlterSystemStmt) return 'system'
  if (role) return role.rolename ? `of the role ${role.rolename}` : 'role'
  return tree.AlterDatabaseSetStmt || database ? 'database' : 'all roles'
}
