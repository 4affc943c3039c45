/** Entry of the file that lists the code on which a violation depends. */
import { drawingOf } from '../../Lazy.js'
import { Conditions, type ListedTrace } from './Conditions.js'

const style = `
.pn .pn-conditions { margin: 6px 0; } .pn-conditions > summary { color: var(--pn-muted); cursor: pointer; }
.pn-conditions dl { display: grid; grid-template-columns: max-content minmax(0, 1fr); gap: 3px 10px; margin: 4px 0 0; }
.pn-conditions dt { text-align: right; } .pn-conditions dd { margin: 0; overflow-wrap: anywhere; }
.pn .pn-conditions .pn-link { text-align: left; }
`

export const drawing = drawingOf(style, (props: ListedTrace) => <Conditions {...props} />)
