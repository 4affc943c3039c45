/**
 * Tree of tests, read from the texts of notebooks without running them. The checks of a closed notebook are
 * read when a user opens its item.
 */
import { Disposable, l10n, type NotebookDocument, type TestController, type TestItem, Uri, workspace } from 'vscode'
import { notebookType, testsIn } from '../../server/common/editor/messages.js'
import type { DeclaredTest } from '../../server/common/editor/tests.js'
import type { SourceRange } from '../../server/common/report/places.js'
import { countIn } from '../../server/common/util/collections.js'
import { errorMessage } from '../../server/common/util/errors.js'
import type { Server } from '../client.js'
import { firstLinesOf, rangeOf } from '../notebook/cellPlaces.js'
import { findNotebookFiles, watchNotebookFiles } from '../notebook/notebookFiles.js'
import { type FirstLines, placeText } from '../notebook/stackText.js'

/** Time without edits before a text is read again. */
const debounceMs = 500

export class TestTree implements Disposable {
  readonly #disposable: Disposable
  /** Checks by their items, and by the items of their properties. */
  readonly #checks = new WeakMap<TestItem, DeclaredTest>()
  readonly #resting = new Map<string, NodeJS.Timeout>()

  constructor(
    readonly controller: TestController,
    readonly server: Server,
  ) {
    const find = async () => this.#addRoots(await findNotebookFiles())
    controller.resolveHandler = (item) => (item ? this.resolve(item) : find())
    controller.refreshHandler = find
    this.#disposable = Disposable.from(
      watchNotebookFiles({
        found: (files) => this.#addRoots(files),
        changed: (file) => this.#changedOnDisk(file),
        deleted: (isGone) => {
          for (const [id, { uri }] of controller.items) if (uri && isGone(uri)) controller.items.delete(id)
        },
      }),
      workspace.onDidOpenNotebookDocument((notebook) => this.#follow(notebook)),
      workspace.onDidChangeNotebookDocument(({ notebook, contentChanges, cellChanges }) => {
        if (contentChanges.length > 0 || cellChanges.some(({ document }) => document)) this.#follow(notebook)
      }),
      workspace.onDidCloseNotebookDocument(({ uri, isUntitled }) => {
        if (isUntitled) controller.items.delete(uri.toString())
      }),
    )
    for (const notebook of workspace.notebookDocuments) this.#follow(notebook)
  }

  /** The check of an item; for the item of a property, the check that contains it. */
  checkOf(item: TestItem): DeclaredTest | undefined {
    return this.#checks.get(item)
  }

  /** Reads the checks of a notebook, and opens the notebook if necessary. */
  async resolve(root: TestItem): Promise<void> {
    if (root.parent || !root.uri) return
    root.busy = true
    try {
      const notebook = await workspace.openNotebookDocument(root.uri)
      const declared = await this.server.request(testsIn, { notebook: this.server.uriOf(notebook.uri) })
      const firstLines = firstLinesOf(notebook)
      const counts = new Map<string, number>()
      root.children.replace(
        declared.map((test) => {
          // A cell can contain several checks, so each has a number.
          const number = countIn(counts, test.cell) - 1
          return this.#item(`${test.cell}#${number}`, test, notebook, firstLines)
        }),
      )
      root.error = undefined
    } catch (error) {
      root.error = l10n.t('The checks of this notebook could not be read: {0}', errorMessage(error))
    } finally {
      root.busy = false
    }
  }

  dispose(): void {
    for (const timer of this.#resting.values()) clearTimeout(timer)
    this.#disposable.dispose()
  }

  #addRoots(files: readonly Uri[]): void {
    for (const file of files) this.#root(file)
  }

  #root(uri: Uri): TestItem {
    const known = this.controller.items.get(uri.toString())
    if (known) return known
    const name = workspace.asRelativePath(uri).replace(/\.protocol\.md$/, '')
    const item = this.controller.createTestItem(uri.toString(), name, uri)
    item.canResolveChildren = true
    this.controller.items.add(item)
    return item
  }

  /** Rereads the checks of a closed notebook whose file changed. An open notebook is updated from its cells instead. */
  #changedOnDisk(uri: Uri): void {
    const root = this.controller.items.get(uri.toString())
    if (!root?.children.size || workspace.notebookDocuments.some((each) => each.uri.toString() === root.id)) return
    void this.resolve(root)
  }

  #follow(notebook: NotebookDocument): void {
    if (notebook.notebookType !== notebookType) return
    const key = notebook.uri.toString()
    clearTimeout(this.#resting.get(key))
    const read = () => !notebook.isClosed && this.resolve(this.#root(notebook.uri))
    this.#resting.set(key, setTimeout(read, debounceMs))
  }

  #item(id: string, test: DeclaredTest, notebook: NotebookDocument, firstLines: FirstLines): TestItem {
    const { cell, name, protocol, properties, place } = test
    const index = notebook.getCells().findIndex(({ document }) => this.server.uriOf(document.uri) === cell)
    const item = this.#at(id, name ?? protocol ?? l10n.t('A check'), place)
    const where = placeText(Uri.parse(place.uri).toString(), place.range.start.line, firstLines)
    item.description = [name && protocol, where].filter(Boolean).join(', ')
    item.sortText = String(index).padStart(4, '0')
    this.#checks.set(item, test)
    item.children.replace(
      properties.map(({ name, kind, place: at }, order) => {
        const property = this.#at(`${id}#${name}`, name, at)
        if (kind) property.description = kind
        property.sortText = String(order).padStart(4, '0')
        this.#checks.set(property, test)
        return property
      }),
    )
    return item
  }

  #at(id: string, label: string, { uri, range }: SourceRange): TestItem {
    const item = this.controller.createTestItem(id, label, Uri.parse(uri))
    item.range = rangeOf(range)
    return item
  }
}
