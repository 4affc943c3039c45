/** "Protocol: Open Gallery" shows all notebooks as a page, "Protocol: Open Example" as a list. Both open copies. */

import {
  commands,
  Disposable,
  type ExtensionContext,
  env,
  l10n,
  type QuickPickItem,
  QuickPickItemKind,
  Uri,
  ViewColumn,
  type WebviewPanel,
  window,
} from 'vscode'
import type { Server } from '../client.js'
import { isManualPage } from '../examples/galleryLinks.js'
import type { NotebookController } from '../notebook/controller.js'
import { sharedPath } from '../sharing/link.js'
import { openShared } from '../sharing/register.js'
import { Copies } from './copies.js'
import { registerFirstRun } from './firstRun.js'
import { editionIn, type Gallery, type GalleryNotebook, languagesOf, textIn } from './gallery.js'
import { InstalledGallery } from './installed.js'
import { type GalleryView, pageOf } from './page.js'
import { SolvedExercises } from './solvedExercises.js'

const viewType = 'protocolNotebook.gallery'
const openGallery = 'protocolNotebook.openGallery'
const openExample = 'protocolNotebook.openExample'
/** `globalState` key of the language that the reader has chosen for the notebooks. */
const languageKey = 'gallery.language'

export function registerGallery(context: ExtensionContext, server: Server, controller: NotebookController): Disposable {
  const gallery = new InstalledGallery(context.extensionUri)
  const copies = new Copies(context, gallery, `${env.uriScheme}://${context.extension.id}`)
  const solved = new SolvedExercises(context.globalState, gallery)
  const page = new GalleryPage(context, gallery, solved)
  // The dev container sets this. A window that is reloaded has editors, and keeps them.
  const isEmpty = window.tabGroups.all.every(({ tabs }) => tabs.length === 0)
  if (process.env.PROTOCOL_NOTEBOOK_OPEN_GALLERY && isEmpty) void page.open()
  return Disposable.from(
    page,
    copies,
    solved,
    solved.onSolved((notebook) => Promise.all([copies.adopt(notebook), page.draw()])),
    registerFirstRun(gallery, server, controller),
    commands.registerCommand(openGallery, (language?: string) => page.open(language)),
    commands.registerCommand(openExample, async (name?: string, target?: Uri) => {
      const editions = (await gallery.read()).flatMap((part) => part.notebooks).flatMap((each) => each.editions)
      const file = editions.some((edition) => edition.file === name) ? name : await page.choose()
      if (file) await copies.open(file, target)
    }),
    // Handles links to other gallery notebooks and to the manual, and sharing links that contain a whole notebook.
    window.registerUriHandler({
      handleUri: ({ path, fragment }) => {
        if (path === sharedPath) return commands.executeCommand(openShared, fragment)
        if (!isManualPage(path)) return commands.executeCommand(openExample, path.slice(1))
        const manualPage = Uri.joinPath(context.extensionUri, path).with({ fragment })
        return commands.executeCommand('markdown.showPreview', manualPage)
      },
    }),
    window.registerWebviewPanelSerializer(viewType, { deserializeWebviewPanel: (panel) => page.show(panel) }),
  )
}

class GalleryPage implements Disposable {
  readonly #context: ExtensionContext
  readonly #gallery: InstalledGallery
  readonly #solved: SolvedExercises
  #panel: WebviewPanel | undefined

  constructor(context: ExtensionContext, gallery: InstalledGallery, solved: SolvedExercises) {
    this.#context = context
    this.#gallery = gallery
    this.#solved = solved
  }

  /** @param language that the reader has chosen for the notebooks */
  async open(language?: string): Promise<void> {
    if (typeof language === 'string') await this.#context.globalState.update(languageKey, language)
    if (!this.#panel) {
      const options = { enableCommandUris: [openGallery, openExample], enableFindWidget: true, localResourceRoots: [] }
      const title = l10n.t('Gallery')
      return this.show(window.createWebviewPanel(viewType, title, ViewColumn.Active, options))
    }
    this.#panel.reveal()
    await this.draw()
  }

  /** Shows the gallery in a panel: a new one, or one that VS Code restores after its window was closed. */
  async show(panel: WebviewPanel): Promise<void> {
    this.#panel = panel
    panel.onDidDispose(() => {
      this.#panel = undefined
    })
    await this.draw()
  }

  /** Shows the notebooks as a list, in the order of the page, and returns the file that the reader chooses. */
  async choose(): Promise<string | undefined> {
    const language = this.#language
    const choices = (await this.#gallery.read()).flatMap(
      ({ title, notebooks }): (QuickPickItem & { file?: string })[] => [
        { label: textIn(title, language), kind: QuickPickItemKind.Separator },
        ...notebooks.map((notebook) => {
          const { title, file } = editionIn(notebook, language)
          return { label: title, description: textIn(notebook.about, language), file }
        }),
      ],
    )
    const options = { placeHolder: l10n.t('Select an example to open as a copy'), matchOnDescription: true }
    return (await window.showQuickPick(choices, options))?.file
  }

  dispose(): void {
    this.#panel?.dispose()
  }

  get #language(): string {
    return this.#context.globalState.get(languageKey, env.language)
  }

  async draw(): Promise<void> {
    if (!this.#panel) return
    const gallery = await this.#gallery.read()
    const notebooks = gallery.flatMap((part) => part.notebooks)
    const pictures = await Promise.all(notebooks.map(({ name }) => this.#gallery.textOf(`pictures/${name}.svg`)))
    const pictureOf = new Map(notebooks.map(({ name }, index) => [name, pictures[index]]))
    if (this.#panel) this.#panel.webview.html = pageOf(this.#view(gallery, pictureOf))
  }

  #view(gallery: Gallery, pictures: ReadonlyMap<string, string>): GalleryView {
    const language = this.#language
    const notebooks = gallery.flatMap((part) => part.notebooks)
    const solvedOf = (some: readonly GalleryNotebook[]) => {
      const count = some.reduce((sum, notebook) => sum + this.#solved.of(notebook).length, 0)
      const of = some.reduce((sum, { exercises }) => sum + exercises.size, 0)
      return { count, of, text: l10n.t('{0} of {1} exercises solved', count, of) }
    }
    const solved = solvedOf(notebooks)
    const next = notebooks.find((notebook) => this.#solved.of(notebook).length < notebook.exercises.size)
    const linkTo = (notebook: GalleryNotebook) => address(openExample, editionIn(notebook, language).file)
    const titleOf = (notebook: GalleryNotebook) => editionIn(notebook, language).title
    const levels = { 1: l10n.t('Beginner'), 2: l10n.t('Intermediate'), 3: l10n.t('Advanced') }
    return {
      language: env.language,
      title: l10n.t('Gallery'),
      introduction: l10n.t(
        'Each notebook models a distributed system, shows how it fails, and fixes it. Follow the core path, then choose by topic. You work in your own copy, which keeps your solutions.',
      ),
      ...(next && {
        next: {
          text: solved.count === 0 ? l10n.t('Begin: {0}', titleOf(next)) : l10n.t('Continue: {0}', titleOf(next)),
          href: linkTo(next),
        },
      }),
      solved,
      editions: {
        label: l10n.t('Language of the notebooks'),
        choices: languagesOf(gallery).map((each) => ({
          language: each,
          text: new Intl.DisplayNames([each], { type: 'language' }).of(each) ?? each,
          href: address(openGallery, each),
          isChosen: each === (languagesOf(gallery).includes(language) ? language : 'en'),
        })),
      },
      editionLanguage: languagesOf(gallery).includes(language) ? language : 'en',
      parts: gallery.map(({ title, notebooks }) => ({
        title: textIn(title, language),
        notebooks: notebooks.map((notebook) => ({
          text: notebook.core ? `${notebook.core}. ${titleOf(notebook)}` : titleOf(notebook),
          href: linkTo(notebook),
          about: textIn(notebook.about, language),
          picture: pictures.get(notebook.name) ?? '',
          level: levels[notebook.level],
          time: l10n.t('{0} min', notebook.minutes),
          solved: solvedOf([notebook]),
        })),
      })),
    }
  }
}

const address = (command: string, argument: string): string =>
  `command:${command}?${encodeURIComponent(JSON.stringify([argument]))}`
