/** Draws the blocks of a report as Markdown. */
import { draw } from '../../text/blocks.js'
import { type Layout, marks, plain } from '../../text/style.js'
import { type Block, present, type Some } from '../../wording/blocks/block.js'
import type { Tone } from '../../wording/headline.js'
import { bold, bullets, escaped, fenced, paragraphs, sentence } from './syntax.js'

/** For what stays plain text. GitHub shows about this many columns of a code block. */
export const layout: Layout = { style: plain, width: 100, verbose: false }

export const blocksMarkdown = (blocks: Some<Block>): string => paragraphs(present(blocks).map(markdownOf))

function markdownOf(block: Block): string {
  switch (block.type) {
    case 'heading':
      return [bold(signed(block.tone, block.text)), ...present(block.notes).map(escaped)].join(' · ')
    case 'line':
      return sentence(present([block.subject, block.kind, block.text]).join(': '))
    case 'terms':
      return bullets(
        present(block.terms).map(({ label, labelAt, text, advice }) =>
          sentence(present([!labelAt && `${label}:`, text, advice]).join(' ')),
        ),
      )
    case 'verdicts':
      return bullets(
        block.rows.map(({ tone, verdict, name, expectation, text }) => {
          const said = `${signed(tone, bold(name))}: ${present([verdict, expectation]).join(', ')}.`
          return present([said, sentence(text)]).join(' ')
        }),
      )
    case 'section':
      return paragraphs([block.title && bold(block.title), blocksMarkdown(block.blocks)])
    default:
      // CommonMark has no tables.
      return fenced(draw([block], layout).join('\n'))
  }
}

const signed = (tone: Tone | undefined, text: string): string => (tone ? `${marks[tone]} ${text}` : text)
