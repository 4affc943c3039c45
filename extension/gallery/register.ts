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
import { isManualPage } from '../examples/fileNames.js'
import type { NotebookController } from '../notebook/controller.js'
import { sharedPath } from '../sharing/link.js'
import { openShared } from '../sharing/register.js'
import type { CaseStudy } from './caseStudies.js'
import { Copies } from './copies.js'
import { registerFirstRun } from './firstRun.js'
import { editionIn, type Gallery, type GalleryNotebook, type GalleryPart, languagesOf, textIn } from './gallery.js'
import { InstalledGallery, labId } from './installed.js'
import type { Lab } from './labs.js'
import { type GalleryView, pageOf } from './page.js'
import { SolvedExercises } from './solvedExercises.js'

type Entry = GalleryNotebook | Lab | CaseStudy

const viewType = 'protocolNotebook.gallery'
const openGallery = 'protocolNotebook.openGallery'
const openExample = 'protocolNotebook.openExample'
/** `globalState` key of the language that the reader has chosen for the notebooks. */
const languageKey = 'gallery.language'

export function registerGallery(context: ExtensionContext, server: Server, controller: NotebookController): Disposable {
  const gallery = new InstalledGallery(context.extensionUri, `${env.uriScheme}://${context.extension.id}`)
  const copies = new Copies(context, gallery)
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
    commands.registerCommand(openExample, async (id?: string, target?: Uri) => {
      const example = (await gallery.example(id)) ?? (await gallery.example(await page.choose()))
      if (example) await copies.open(example, target)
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
  #panel: WebviewPanel | undefined

  constructor(
    readonly context: ExtensionContext,
    readonly gallery: InstalledGallery,
    readonly solved: SolvedExercises,
  ) {}

  /** @param language that the reader has chosen for the notebooks */
  async open(language?: string): Promise<void> {
    if (typeof language === 'string') await this.context.globalState.update(languageKey, language)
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

  /** Shows the notebooks as a list, in the order of the page, and returns the id of the one that the reader chooses. */
  async choose(): Promise<string | undefined> {
    const language = this.#language
    const parts = await partsOf(this.gallery)
    const choices = parts.flatMap(({ title, notebooks }): (QuickPickItem & { id?: string })[] => [
      { label: textIn(title, language), kind: QuickPickItemKind.Separator },
      ...notebooks.map((notebook) => ({
        label: editionIn(notebook, language).title,
        description: textIn(notebook.about, language),
        id: idOf(notebook, language),
      })),
    ])
    const options = { placeHolder: l10n.t('Select an example to open as a copy'), matchOnDescription: true }
    return (await window.showQuickPick(choices, options))?.id
  }

  dispose(): void {
    this.#panel?.dispose()
  }

  get #language(): string {
    return this.context.globalState.get(languageKey, env.language)
  }

  async draw(): Promise<void> {
    if (!this.#panel) return
    const [gallery, parts] = await Promise.all([this.gallery.read(), partsOf(this.gallery)])
    const notebooks = gallery.flatMap((part) => part.notebooks)
    const pictures = await Promise.all(notebooks.map(({ name }) => this.gallery.textOf(`pictures/${name}.svg`)))
    const pictureOf = new Map(notebooks.map(({ name }, index) => [name, pictures[index]]))
    if (this.#panel) this.#panel.webview.html = pageOf(this.#view(gallery, parts, pictureOf))
  }

  #view(gallery: Gallery, parts: readonly GalleryPart<Entry>[], pictures: ReadonlyMap<string, string>): GalleryView {
    const language = this.#language
    const notebooks = gallery.flatMap((part) => part.notebooks)
    const solvedOf = (some: readonly GalleryNotebook[]) => {
      const count = some.reduce((sum, notebook) => sum + this.solved.of(notebook).length, 0)
      const of = some.reduce((sum, { exercises }) => sum + exercises.size, 0)
      return { count, of, text: l10n.t('{0} of {1} exercises solved', count, of) }
    }
    const solved = solvedOf(notebooks)
    const next = notebooks.find((notebook) => this.solved.of(notebook).length < notebook.exercises.size)
    const linkTo = (notebook: Entry) => address(openExample, idOf(notebook, language))
    const titleOf = (notebook: Entry) => editionIn(notebook, language).title
    const levels = { 1: l10n.t('Beginner'), 2: l10n.t('Intermediate'), 3: l10n.t('Advanced') }
    const cardOf = (notebook: Entry) => ({
      href: linkTo(notebook),
      about: textIn(notebook.about, language),
      level: levels[notebook.level],
      text: 'core' in notebook ? `${notebook.core}. ${titleOf(notebook)}` : titleOf(notebook),
      picture: pictures.get('lesson' in notebook ? notebook.lesson : notebook.name) ?? '',
      length: 'stages' in notebook ? l10n.t('{0} stages', notebook.stages) : l10n.t('{0} min', notebook.minutes),
      ...('exercises' in notebook && { solved: solvedOf([notebook]) }),
    })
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
      parts: parts.map(({ title, notebooks }) => ({
        title: textIn(title, language),
        notebooks: notebooks.map(cardOf),
      })),
    }
  }
}

/** The labs and the case studies follow the core path, on which they build. */
async function partsOf(gallery: InstalledGallery): Promise<GalleryPart<Entry>[]> {
  const [corePath, ...topics] = await gallery.read()
  return [corePath, await gallery.labs(), ...(await gallery.caseStudies()), ...topics]
}

function idOf(notebook: Entry, language: string): string {
  const edition = editionIn(notebook, language)
  return 'stages' in notebook ? labId(edition) : edition.file
}

const address = (command: string, argument: string): string =>
  `command:${command}?${encodeURIComponent(JSON.stringify([argument]))}`
