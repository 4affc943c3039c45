/** The gallery as an HTML page. It has no scripts: its links run commands of the extension. */
import { markup } from '../../server/common/util/markup.js'
import { pageStyle } from './pageStyle.js'

interface Link {
  readonly text: string
  /** A `command:` address. */
  readonly href: string
}

/** Contents of the page. All texts are in the language of VS Code, except for the texts of the notebooks. */
export interface GalleryView {
  readonly language: string
  readonly title: string
  readonly introduction: string
  /** Notebook that the reader should open next; `undefined` if all exercises are solved. */
  readonly next?: Link
  readonly solved: Solved
  readonly editions: {
    readonly label: string
    readonly choices: readonly (Link & { readonly language: string; readonly isChosen: boolean })[]
  }
  /** Language of the titles of parts and notebooks. */
  readonly editionLanguage: string
  readonly parts: readonly { readonly title: string; readonly notebooks: readonly Card[] }[]
}

/** Number of solved exercises, also in words. */
interface Solved {
  readonly count: number
  readonly of: number
  readonly text: string
}

interface Card extends Link {
  readonly about: string
  /** Text of an SVG file of the gallery. */
  readonly picture: string
  readonly level: string
  /** The time that a lesson takes, or the number of a lab's stages. */
  readonly length: string
  /** `undefined` for a lab or a case study. */
  readonly solved?: Solved
}

export function pageOf(view: GalleryView): string {
  const { language, title, introduction, next, solved, editions, editionLanguage } = view
  const choices = editions.choices.map(
    ({ language, isChosen, ...link }) =>
      `<li>${anchor(link, `lang="${markup(language)}"${isChosen ? ' aria-current="true"' : ''}`)}</li>`,
  )
  const parts = view.parts.map(({ title, notebooks }) => {
    const cards = notebooks.map((card) => cardOf(card, editionLanguage))
    return `<section>
<h2 lang="${markup(editionLanguage)}">${markup(title)}</h2>
<ol>${cards.join('')}</ol>
</section>`
  })
  return `<!doctype html>
<html lang="${markup(language)}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>${markup(title)}</title>
<style>${pageStyle}</style>
<main>
<header>
<h1>${markup(title)}</h1>
<nav aria-label="${markup(editions.label)}"><ul>${choices.join('')}</ul></nav>
<p>${markup(introduction)}</p>
<p class="path">${next ? anchor(next, 'class="next"') : ''}<progress aria-hidden="true" value="${solved.count}" max="${solved.of}"></progress><span>${markup(solved.text)}</span></p>
</header>
${parts.join('\n')}
</main>
</html>
`
}

function cardOf(card: Card, language: string): string {
  const { about, picture, level, length, solved } = card
  const isDone = solved && solved.count === solved.of
  return `<li${isDone ? ' class="done"' : ''}>
<div lang="${markup(language)}"><h3>${anchor(card)}</h3><p>${markup(about)}</p></div>
<p class="facts"><span>${markup(level)}</span> <span>${markup(length)}</span> ${solved ? progressOf(solved) : ''}</p>
<div class="picture">${picture}</div>
</li>`
}

function progressOf({ count, of, text }: Solved): string {
  const marks = `${'●'.repeat(count)}${'○'.repeat(of - count)}`
  return `<span class="solved"><span class="marks" aria-hidden="true">${marks}</span> ${markup(text)}</span>`
}

const anchor = ({ text, href }: Link, attributes = ''): string =>
  `<a href="${markup(href)}"${attributes && ` ${attributes}`}>${markup(text)}</a>`
