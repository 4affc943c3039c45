/** What the scheduler must know of the tables. It is read from PostgreSQL's catalog. */
import type * as scheduled from '../../../library/stores/transactions/evaluator.js'
import type { NumberedColumns } from '../../../model/roles/asyncRoles.js'

export interface Column {
  readonly name: string
  /** The built-in type on which its type, or that of its items, is based. */
  readonly type: string
  readonly isArray: boolean
  readonly isGenerated: boolean
  readonly default: string | null
  /** The sequence of a serial or identity column. */
  readonly sequence: string | null
  readonly isIdentity: boolean
}

/** A unique index, or an exclusion constraint. */
export interface Index extends scheduled.Index {
  /** Two rows conflict if each of these expressions compares as true. */
  readonly keys: readonly {
    readonly expression: string
    readonly operator: string
    readonly collation: string | null
  }[]
  readonly predicate: string | null
  readonly hasEqualNulls: boolean
  readonly isDeferrable: boolean
}

export interface ForeignKey {
  readonly name: string
  readonly child: string
  readonly parent: string
  readonly columns: readonly string[]
  readonly parentColumns: readonly string[]
  /** No action, restrict, cascade, set null, or set default. */
  readonly onUpdate: 'a' | 'r' | 'c' | 'n' | 'd'
  readonly onDelete: ForeignKey['onUpdate']
  /** The columns that ON DELETE SET NULL sets, unless it sets all. */
  readonly nulled: readonly string[] | null
  readonly isDeferred: boolean
  readonly isMatchFull: boolean
}

export interface Trigger {
  readonly name: string
  readonly definition: string
  readonly function: string
  /** The bits of `pg_trigger.tgtype`. */
  readonly type: number
}

export const triggerBits = { row: 1, before: 2, insert: 4, delete: 8, update: 16 }

export interface CatalogTable {
  /** Its name in `context.tables`: with the schema, unless that is `public`. */
  readonly key: string
  readonly schema: string
  readonly name: string
  /** Its qualified and quoted name. */
  readonly sql: string
  readonly columns: readonly Column[]
  /** In the order in which PostgreSQL checks them. */
  readonly indexes: readonly Index[]
  readonly triggers: readonly Trigger[]
  /** The expressions of its CHECK constraints. */
  readonly checks: readonly string[]
  /** A feature with which no statement may use it. */
  readonly obstacle: 'partitions' | 'noColumns' | 'rules' | 'forcedPolicies' | null
  readonly hasRowSecurity: boolean
}

export interface Catalog {
  readonly tables: readonly CatalogTable[]
  readonly foreignKeys: readonly ForeignKey[]
  readonly arrays: readonly (readonly [array: number, item: number])[]
}

/** SQL for the `key` of the relation with this oid. */
export const keyOf = (oid: string): string =>
  `(select case nspname when 'public' then relname::text else nspname || '.' || relname end
    from pg_class k join pg_namespace kn on kn.oid = relnamespace where k.oid = ${oid})`

/** The rows of a query as a JSON array, in their order. */
const list = (query: string): string => `(select coalesce(json_agg(item), '[]') from (${query}) item)`

const namesOf = (table: string, numbers: string): string =>
  `(select json_agg(attname order by at) from unnest(${numbers}) with ordinality u(number, at)
    join pg_attribute on attrelid = ${table} and attnum = number)`

const columns = `
  select attname as name, coalesce(base.typname, item.typname) as type, own.typcategory = 'A' as "isArray",
    attgenerated <> '' as "isGenerated", attidentity <> '' as "isIdentity",
    pg_get_expr(adbin, adrelid) as default, pg_get_serial_sequence(c.oid::regclass::text, attname) as sequence
  from pg_attribute left join pg_attrdef on adrelid = attrelid and adnum = attnum
    join pg_type own on own.oid = atttypid
    join pg_type item on item.oid = case when own.typcategory = 'A' and own.typelem <> 0 then own.typelem else own.oid end
    left join pg_type base on base.oid = item.typbasetype
  where attrelid = c.oid and attnum > 0 and not attisdropped order by attnum`

const keys = `
  select pg_get_indexdef(indexrelid, at, true) as expression,
    nullif(indcollation[at - 1], 0)::regcollation::text as collation,
    (select format('operator(%s.%s)', oprnamespace::regnamespace, oprname) from pg_operator where oid = coalesce(
      (select conexclop[at] from pg_constraint where conindid = indexrelid and contype = 'x'),
      (select amopopr from pg_opclass oc join pg_amop on amopfamily = opcfamily and amopstrategy = 3
        where oc.oid = indclass[at - 1] and amoplefttype = opcintype and amoprighttype = opcintype))) as operator
  from generate_series(1, indnkeyatts) at`

const indexes = `
  select (select relname from pg_class where oid = indexrelid) as name, ${list(keys)} as keys,
    pg_get_expr(indpred, indrelid) as predicate,
    coalesce(${namesOf(
      'indrelid',
      `(indkey::int2[])[0:indnkeyatts - 1] || array(select refobjsubid::int2 from pg_depend
        where (indexprs is not null or indpred is not null) and classid = 'pg_class'::regclass and objid = indexrelid
          and refobjid = indrelid)`,
    )}, '[]') as columns,
    indisunique and indpred is null and indexprs is null as "isKey", indisprimary as "isPrimary",
    indnullsnotdistinct as "hasEqualNulls", indisexclusion as "isExclusion", not indimmediate as "isDeferrable"
  from pg_index where indrelid = c.oid and (indisunique or indisexclusion) order by indexrelid`

const triggers = `
  select tgname as name, pg_get_triggerdef(oid) as definition, pg_get_functiondef(tgfoid) as function, tgtype as type
  from pg_trigger where tgrelid = c.oid and not tgisinternal and tgenabled in ('O', 'A')`

const tables = `
  select ${keyOf('c.oid')} as key, nspname as schema, relname as name, format('%I.%I', nspname, relname) as sql,
    ${list(columns)} as columns, ${list(indexes)} as indexes, ${list(triggers)} as triggers,
    array(select pg_get_expr(conbin, conrelid) from pg_constraint where conrelid = c.oid and contype = 'c') as checks,
    case when relkind = 'p' or exists (select from pg_inherits where c.oid in (inhrelid, inhparent))
        then 'partitions'
      when relnatts = 0 then 'noColumns' when relhasrules then 'rules' when relforcerowsecurity and relrowsecurity then 'forcedPolicies'
    end as obstacle, relrowsecurity as "hasRowSecurity"
  from pg_class c join pg_namespace n on n.oid = relnamespace
  where c.oid >= 16384 and relkind in ('r', 'p') and relpersistence <> 't' order by 1`

const foreignKeys = `
  select conname as name, ${keyOf('conrelid')} as child, ${keyOf('confrelid')} as parent,
    ${namesOf('conrelid', 'conkey')} as columns, ${namesOf('confrelid', 'confkey')} as "parentColumns",
    confupdtype as "onUpdate", confdeltype as "onDelete", ${namesOf('conrelid', 'confdelsetcols')} as nulled,
    condeferred as "isDeferred", confmatchtype = 'f' and cardinality(conkey) > 1 as "isMatchFull"
  from pg_constraint where contype = 'f' order by oid`

export const catalogQuery = `
  select json_build_object('tables', ${list(tables)}, 'foreignKeys', ${list(foreignKeys)},
    'arrays', (select json_agg(array[oid::int8, typelem::int8]) from pg_type where typcategory = 'A' and typelem <> 0))`

/** The catalog names a sequence with its schema, and a default or `nextval()` only if that is not `public`. */
const sequenceOf = (column: Column): string | undefined =>
  (column.sequence ?? /nextval\('(.+?)'/.exec(column.default ?? '')?.[1])?.replace(/^public\./, '')

/** Which columns hold the numbers of which sequence. */
export function numberedColumns({ tables, foreignKeys }: Catalog, sequences: readonly string[]): NumberedColumns[] {
  return sequences.flatMap((sequence) => {
    const columns = tables.flatMap(({ key, columns }) =>
      columns.filter((column) => sequenceOf(column) === sequence).map(({ name }) => [key, name] as const),
    )
    // The list grows while it is read, because a foreign key may refer to another.
    for (const [table, column] of columns) {
      for (const { parent, parentColumns, child, columns: referring } of foreignKeys) {
        const name = parent === table && referring[parentColumns.indexOf(column)]
        if (name && !columns.some((each) => each[0] === child && each[1] === name)) columns.push([child, name])
      }
    }
    return columns.length > 0 ? { sequence, columns } : []
  })
}
