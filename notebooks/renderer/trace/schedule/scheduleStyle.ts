/** Style sheet for a schedule. `svg/cascade.ts` also reads it; see `drawingStyle`. */
export const scheduleStyle = `
.pn-drawing.pn-schedule text { font-size: 12px; white-space: pre; }
.pn-drawing.pn-schedule text.pn-rownumber { font-size: 10px; }
.pn-drawing.pn-schedule text.pn-place { font-size: 11px; fill: var(--pn-muted); }
.pn-as-statement, .pn-as-resumed, .pn-as-result, .pn-as-head, .pn-as-cell { font-family: var(--pn-code); }
.pn-drawing .pn-as-resumed, .pn-drawing .pn-as-quiet, .pn-drawing .pn-as-head { fill: var(--pn-muted); }
.pn-drawing .pn-as-result, .pn-drawing .pn-as-cell { fill: var(--vscode-textLink-foreground, var(--vscode-charts-blue)); }
.pn-drawing .pn-as-change { fill: var(--pn-good); }
.pn-drawing .pn-as-wait { fill: var(--pn-open); }
.pn-drawing .pn-as-fault { fill: var(--pn-bad); }
.pn-as-end, .pn-as-title { font-weight: 600; }
.pn-start { fill: var(--pn-muted); fill-opacity: .07; }
.pn-rowrule { fill: none; stroke: var(--pn-muted); stroke-opacity: .2; }
.pn-cellbox { fill: none; stroke: var(--pn-muted); stroke-opacity: .4; }
.pn-cellbox.pn-ishead { fill: var(--pn-muted); fill-opacity: .1; }
.pn-transaction { stroke: var(--pn-muted); stroke-width: 3; stroke-linecap: round; opacity: .55; }
.pn-underway { stroke: var(--pn-muted); stroke-opacity: .7; }
.pn-blocked { stroke: var(--pn-open); stroke-width: 2; stroke-dasharray: .1 5; stroke-linecap: round; }
.pn-grids { display: flex; flex-wrap: wrap; gap: 8px 16px; align-items: flex-start; max-width: 100%; overflow: auto; }
.pn .pn-grids table { width: auto; margin: 0; border-collapse: collapse; }
.pn-grids caption { text-align: left; color: var(--pn-muted); white-space: nowrap; }
.pn .pn-grids th, .pn .pn-grids td { padding: 0 6px; font: 11px/17px var(--pn-code); border: 1px solid var(--pn-border); }
.pn .pn-grids th { color: var(--pn-muted); } .pn-grids td.pn-changed { background: var(--pn-changed); }
`
