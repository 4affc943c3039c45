/** Runs the statements of a schema. Each file is a transaction, as in a migration tool, except where that cannot be. */

import type { Engine, SqlError } from './pglite.js'
import { afterExtension, ownSchema, resetPath } from './prelude.js'
import { failWith, type SchemaStatement } from './sources.js'
import { identifier, type Tree, typeOf } from './syntax.js'

/** About the server, or for readers. Roles are made when they are named, with all rights. */
const skipped = /^(Comment|CreateRole|AlterRole|DropRole|Createdb|Dropdb|AlterDatabase|AlterSystem|.*Subscription)/

/** About who may do what, and about replication. They may name things that only the real server has. */
const irrelevant = /^(Grant|AlterDefaultPrivileges|SecLabel)|Policy|Publication|Owne[rd]|Event_?Trig/i

/** PostgreSQL does these only outside of a transaction, or after a commit, as with a new value of an enum. */
const needsCommit = ['25001', '2D000', '55P04', '55006']

/** The kind of object that a statement drops or renames. */
const objectOf = (tree: Tree): string => tree.DropStmt?.removeType ?? tree.RenameStmt?.renameType ?? ''

export function migrate(engine: Engine, files: readonly (readonly SchemaStatement[])[]): void {
  const migration = new Migration(engine)
  for (const file of files) migration.runFile(file)
}

class Migration {
  /** The extensions that PGlite lacks. */
  readonly #missing: string[] = []
  /** Has the file begun a transaction itself? */
  #isExplicit = false

  constructor(readonly engine: Engine) {}

  runFile(statements: readonly SchemaStatement[]): void {
    if (statements.length === 0) return
    this.engine.script('begin')
    for (const statement of statements) this.#run(statement)
    this.#isExplicit = false
    this.#heed(statements.at(-1) as SchemaStatement, this.engine.script('commit').error)
    // pg_dump empties the search path, which the migrations after it do not expect.
    if (statements.some(({ text }) => text.includes('search_path')))
      this.engine.script(`select ${resetPath} where current_schema() is null`)
  }

  #run(statement: SchemaStatement): void {
    const { tree, text } = statement
    if (skipped.test(typeOf(tree))) return
    const error = tree.TransactionStmt ? this.#control(tree.TransactionStmt.kind, text) : this.#attempt(text)
    if (tree.CreateExtensionStmt && error) this.#missing.push(tree.CreateExtensionStmt.extname)
    else if (!error && (tree.CreateExtensionStmt || (tree.DoStmt && /create\s+extension/i.test(text))))
      this.engine.script(afterExtension)
    if (!error || statement.mayFail || this.#isDispensable(tree, error)) return
    this.#heed(statement, error, true)
  }

  #control(kind: string, text: string): SqlError | undefined {
    if (/SAVEPOINT|RELEASE|_TO$/.test(kind)) return this.engine.script(text).error
    const isUndone = this.#isExplicit && kind === 'TRANS_STMT_ROLLBACK'
    const isNested = this.#isExplicit && /BEGIN|START/.test(kind)
    this.#isExplicit = /BEGIN|START/.test(kind)
    return isNested ? undefined : this.engine.script(`${isUndone ? 'rollback' : 'commit'}; begin`).error
  }

  /** An error leaves the transaction as it was. */
  #attempt(text: string): SqlError | undefined {
    const { engine } = this
    // The text may end with a comment.
    let { error } = engine.script(`savepoint ${ownSchema};${text}\n;release ${ownSchema}`)
    if (!error) return undefined
    engine.script(`rollback to ${ownSchema}; release ${ownSchema}`)
    if (needsCommit.includes(error.code)) {
      error = engine.script('commit').error ?? engine.script(text).error
      engine.script('begin')
    }
    const [, role] = /^role "(.+)" does not exist$/.exec(error?.message ?? '') ?? []
    return role ? (this.#attempt(`create role ${identifier(role)} superuser`) ?? this.#attempt(text)) : error
  }

  /** An index that is not unique does not matter, nor does an extension, until something uses it. */
  #isDispensable(tree: Tree, { code }: SqlError): boolean {
    // The commit before it has failed.
    if (code.startsWith('23')) return false
    if (irrelevant.test(typeOf(tree)) || irrelevant.test(objectOf(tree))) return true
    if (tree.CreateExtensionStmt || (tree.IndexStmt && !tree.IndexStmt.unique)) return true
    if (tree.CreateSchemaStmt) return /^(public|extensions)$/.test(tree.CreateSchemaStmt.schemaname)
    // What was left out cannot be changed later.
    const isChange = tree.AlterExtensionStmt || /INDEX|EXTENSION/.test(objectOf(tree))
    return isChange && this.#missing.length > 0 && /^42(704|P01)/.test(code)
  }

  #heed({ place, text }: SchemaStatement, error: SqlError | undefined, isSkippable = false): void {
    if (!error) return
    const isLacking = /^(42(704|883|P01)|3F000)/.test(error.code)
    const missing = this.#missing.join(' and ')
    const advice = [
      isLacking && 'If it needs something that no migration makes, put that first: schema: [sql, folder].',
      missing && `PGlite lacks ${missing}; an extension may have a package, as @electric-sql/pglite-pgvector.`,
      isSkippable && `To go on without this statement, add the option mayFail: [${JSON.stringify(place)}].\n${text}`,
    ]
    const cure = isSkippable ? ({ kind: 'mayFail', place, reason: error.message, text } as const) : undefined
    failWith(cure, [`${place}: ${error.message}.`, error.detail, ...advice].filter(Boolean).join(' '))
  }
}
