/** A notebook's prose and code as HTML, much as VS Code shows them. Nothing in the result can run or load anything. */
import katex from '@vscode/markdown-it-katex'
import { slug } from 'github-slugger'
import tokensOf from 'js-tokens'
import markdownIt from 'markdown-it'
import sanitize from 'sanitize-html'
import { characterReference, markup } from '../../../common/util/markup.js'
import { linesWithSigns, withoutCommands } from '../../../common/util/printable.js'
import { embedded, type Places, rebased } from './links.js'

const keyword =
  /^(as|async|await|break|case|catch|class|const|continue|else|export|false|for|function|if|import|in|interface|let|new|null|of|return|switch|throw|true|try|typeof|undefined|while)$/

export const highlighted = (code: string): string =>
  Array.from(tokensOf(code), ({ type, value }) => {
    const kind = keyword.test(value) ? 'Keyword' : /Comment|String|Template|Numeric/.exec(type)?.[0]
    return kind ? `<span class="token-${kind}">${markup(value)}</span>` : markup(value)
  }).join('')

// Browsers draw MathML by themselves, so the page needs none of KaTeX's fonts.
const markdown = markdownIt({
  html: true,
  linkify: true,
  highlight: (code, language) => (/^(ts|js|typescript|javascript|json)$/.test(language) ? highlighted(code) : ''),
}).use(Object(katex).default ?? katex, { output: 'mathml' })
markdown.core.ruler.push('ids', ({ tokens }) => {
  for (const [index, token] of tokens.entries())
    if (token.type === 'heading_open') token.attrSet('id', slug(tokens[index + 1].content))
})
// As in VS Code, a file's name such as `notes.md` is no address.
markdown.linkify.set({ fuzzyLink: false })

const mathTags =
  'math semantics annotation mrow mi mn mo ms mtext mspace mfrac msqrt mroot mstyle mpadded mphantom menclose msub msup msubsup munder mover munderover mtable mtr mtd'

const allowed: sanitize.IOptions = {
  allowedTags: [
    ...sanitize.defaults.allowedTags.filter((tag) => tag !== 'main'),
    ...`img details summary del ins ${mathTags}`.split(' '),
  ],
  allowedAttributes: {
    a: ['href', 'name'],
    img: ['src', 'alt', 'title', 'width', 'height'],
    ol: ['start'],
    details: ['open'],
    ...Object.fromEntries([1, 2, 3, 4, 5, 6].map((level) => [`h${level}`, ['id']])),
    ...Object.fromEntries(['td', 'th'].map((tag) => [tag, ['colspan', 'rowspan', 'style']])),
    ...Object.fromEntries(
      mathTags
        .split(' ')
        .map((tag) => [tag, ['display', 'displaystyle', 'mathvariant', 'stretchy', 'accent', 'width']]),
    ),
  },
  allowedClasses: { span: ['token-*'] },
  allowedStyles: { '*': { 'text-align': [/^(left|right|center)$/] } },
  // A `vscode:` link works only for a reader who has the extension.
  allowedSchemes: ['http', 'https', 'mailto'],
  allowedSchemesByTag: { img: ['data'] },
  disallowedTagsMode: 'escape',
}

/** @param leftOut gets the images that are outside the project */
export function proseHtml(text: string, places: Places, leftOut: Set<string>): string {
  const transformTags: sanitize.IOptions['transformTags'] = {
    a: (tagName, { href, ...others }) => ({
      tagName,
      attribs: { ...others, ...(href && { href: rebased(href, places) }) },
    }),
    // The page loads nothing, so an image from the web becomes a link.
    img: (tagName, { src = '', ...others }): sanitize.Tag =>
      /^https?:/i.test(src)
        ? { tagName: 'a', attribs: { href: src }, text: others.alt || src }
        : { tagName, attribs: { src: embedded(src, places, leftOut) ?? src, ...others } },
  }
  return withoutCommands(
    sanitize(markdown.render(linesWithSigns(text)), { ...allowed, transformTags }),
    characterReference,
  )
}
