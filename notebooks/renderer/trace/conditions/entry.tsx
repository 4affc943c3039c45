/** Entry of the file that lists the code on which a violation depends. */
import { drawingOf } from '../../Lazy.js'
import { Conditions, type ListedTrace } from './Conditions.js'

const style = `
.pn .pn-conditions { margin: 6px 0; } .pn-conditions > summary { color: var(--pn-muted); cursor: pointer; }
.pn-conditions [role=listbox] { display: grid; grid-template-columns: max-content minmax(0, 1fr); margin-top: 4px; outline: none; }
.pn-conditions [role=option] { display: grid; grid-column: span 2; grid-template-columns: subgrid; gap: 10px; padding: 1px 4px;
  overflow-wrap: anywhere; cursor: pointer; }
.pn-conditions [role=option] > :first-child { text-align: right; }
.pn-conditions [role=option]:hover { background: var(--pn-selection); }
.pn-conditions :focus > [aria-selected=true] { outline: 1px solid var(--pn-focus); outline-offset: -1px; }
`

export const drawing = drawingOf(style, (props: ListedTrace) => <Conditions {...props} />)
