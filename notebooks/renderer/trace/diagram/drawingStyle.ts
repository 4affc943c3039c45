/**
 * Style sheet for the space-time diagram. `svg/cascade.ts` also reads it, for drawings that leave the page. So its
 * selectors contain only classes, tags and descendants; that reader ignores all others.
 *
 * The colours of states avoid charts-orange, which the Modern themes make almost transparent, and red, which is for what
 * is wrong. Themes have only six other hues. The rest are of medium brightness, for dark and light backgrounds.
 */
export const drawingStyle = `
.pn-icon { fill: none; stroke: currentColor; stroke-width: 1.6; stroke-linecap: round; stroke-linejoin: round; flex: none; }
.pn-drawing { display: block; flex: none; font-size: 11px; cursor: pointer; }
.pn-drawing text { fill: var(--pn-fg); font-size: 11px; user-select: none; }
.pn-drawing pattern path { stroke: var(--pn-muted); stroke-width: 1.4; }
.pn-c0 { --pn-c: var(--vscode-charts-blue, #3794ff); } .pn-c1 { --pn-c: var(--vscode-charts-yellow, #cca700); }
.pn-c2 { --pn-c: var(--vscode-charts-purple, #b180d7); } .pn-c3 { --pn-c: var(--vscode-charts-green, #89d185); }
.pn-c4 { --pn-c: var(--vscode-terminal-ansiCyan, #11a8cd); } .pn-c5 { --pn-c: var(--vscode-terminal-ansiMagenta, #bc3fbc); }
.pn-c6 { --pn-c: #d9730d; } .pn-c7 { --pn-c: #1b9e77; } .pn-c8 { --pn-c: #db6f9e; }
.pn-c9 { --pn-c: #7076d8; } .pn-c10 { --pn-c: #84941a; } .pn-c11 { --pn-c: #ad7a56; }
.pn-cnone { --pn-c: var(--pn-muted); }
.pn-lane { stroke: var(--pn-c); stroke-width: 2.5; opacity: .75; } .pn-lane.pn-cnone { stroke-width: 1; stroke-dasharray: 1 4; }
.pn-down path { stroke: var(--pn-muted); stroke-dasharray: 3 3; fill: none; }
.pn-partition .pn-tint { fill: var(--pn-open); opacity: .07; }
.pn-partition path { stroke: var(--pn-open); stroke-width: 1.5; }
.pn-drawing .pn-time { fill: var(--pn-muted); font-size: 9px; }
.pn-drawing .pn-rownumber { fill: var(--pn-muted); text-anchor: end; font-variant-numeric: tabular-nums; font-size: 10px; }
.pn-drawing .pn-rownumber.pn-selected { fill: var(--pn-fg); font-weight: 700; }
.pn-drawing .pn-rownumber.pn-deviation { fill: var(--pn-bad); font-weight: 700; }
.pn-selectedrow { fill: var(--pn-selection); stroke: var(--vscode-contrastActiveBorder, transparent); stroke-dasharray: 4 3; }
/* The theme's selection colour would mix with the verdict's to a muddy one. */
.pn-deciding { fill: var(--pn-good); fill-opacity: .07; } .pn-deciding.pn-violation { fill: var(--pn-bad); }
.pn-deciding.pn-warning { fill: var(--pn-open); }
.pn-call { fill: var(--pn-muted); opacity: .25; } .pn-call.pn-conflicting { fill: var(--pn-bad); opacity: .35; }
.pn-pinnedrow { fill: none; stroke: var(--pn-focus); stroke-width: 1.5; stroke-dasharray: 6 3; }
.pn-chain { fill: none; stroke: var(--pn-focus); stroke-width: 7; stroke-linejoin: round; stroke-linecap: round; opacity: .45; pointer-events: none; }
.pn-differs rect { fill: var(--pn-open); opacity: .1; } .pn-drawing .pn-differs text { fill: var(--pn-open); font-size: 13px; font-weight: 700; }
.pn-break rect { fill: var(--pn-bg); } .pn-break path { stroke: var(--pn-muted); stroke-width: 2.5; stroke-linecap: round; stroke-dasharray: .1 5; }
.pn-drawing .pn-aside { opacity: .4; } .pn-drawing .pn-label.pn-aside { opacity: .75; }
.pn-loop path { fill: none; stroke: var(--pn-fg); stroke-width: 1.6; } .pn-loop .pn-tip { fill: var(--pn-fg); stroke: none; }
.pn-drawing .pn-loop text { font-size: 11px; font-style: italic; }
.pn-verdictmark { color: var(--pn-good); } .pn-verdictmark.pn-violation { color: var(--pn-bad); }
.pn-verdictmark.pn-warning { color: var(--pn-open); }
.pn-verdictmark path { stroke-width: 2.6; }
.pn-verdictmark rect { fill: currentColor; opacity: .09; }

.pn-arrow path, .pn-arrow circle { fill: none; stroke: var(--pn-fg); stroke-width: 1.4; }
/* Not the opacity of all of it: that is slow to draw. */
.pn-arrow .pn-stroke, .pn-arrow .pn-end { stroke-opacity: .8; fill-opacity: .8; }
.pn-arrow.pn-selected .pn-stroke, .pn-arrow.pn-selected .pn-end { stroke-opacity: 1; fill-opacity: 1; }
.pn-arrow .pn-reach { stroke: transparent; stroke-width: 9; }
.pn-arrow .pn-end { fill: var(--pn-fg); stroke-width: 1; }
.pn-deviation .pn-end { fill: var(--pn-bad); }
.pn-arrow .pn-hollow { fill: var(--pn-bg); fill-opacity: 1; stroke-width: 1.3; }
.pn-ignored .pn-stroke { stroke-dasharray: 1.5 3.5; stroke-linecap: round; stroke-width: 1.8; }
.pn-deviation .pn-stroke { stroke: var(--pn-bad); stroke-width: 2.2; } .pn-deviation .pn-end { stroke: var(--pn-bad); }
.pn-copy .pn-stroke { stroke-width: 3.8; } .pn-copy .pn-core { stroke: var(--pn-bg); stroke-width: 1.8; }
.pn-lost .pn-stroke { stroke-dasharray: 7 4; stroke: var(--pn-bad); }
.pn-arrow.pn-lost .pn-end { stroke: var(--pn-bad); stroke-width: 2.4; stroke-linecap: round; }
.pn-inFlight .pn-stroke { stroke-dasharray: 4 3; }
.pn-arrow.pn-inFlight .pn-end { fill: var(--pn-bg); fill-opacity: 1; stroke-width: 1.6; }
.pn-arrow .pn-flight { display: none; }
@media (prefers-reduced-motion: no-preference) {
  .pn-arrow .pn-flight { display: inline; stroke: var(--pn-focus); stroke-width: 4; stroke-linecap: round; stroke-dasharray: .12 2; opacity: 0; animation: pn-flight .45s ease-out; }
}
@keyframes pn-flight { from { stroke-dashoffset: 0; opacity: 1; } to { stroke-dashoffset: -.9; opacity: 1; } }
.pn-arrow.pn-selected .pn-stroke { stroke-width: 2.2; } .pn-arrow.pn-copy.pn-selected .pn-stroke { stroke-width: 4.4; }

.pn-mark rect { fill: var(--pn-bg); stroke: var(--pn-c); stroke-width: 1.6; }
.pn-mark.pn-delivery rect, .pn-mark.pn-state rect { fill: var(--pn-c); stroke: var(--pn-bg); }
.pn-mark.pn-delivery:has(text) rect, .pn-mark.pn-state:has(text) rect { fill: var(--pn-bg); stroke: var(--pn-c); }
.pn-mark.pn-ignored rect { stroke: none; }
.pn-mark.pn-ignored { color: var(--pn-muted); }
.pn-mark.pn-byzantine rect { stroke: var(--pn-bad); }
.pn-mark.pn-byzantine .pn-icon { color: var(--pn-bad); }
.pn-mark.pn-crash rect { stroke: var(--pn-bad); stroke-dasharray: 3 2; }
.pn-mark.pn-crash .pn-icon { color: var(--pn-bad); }
.pn-harmless { --pn-bad: var(--pn-muted); }
.pn-mark.pn-incycle { --pn-c: var(--pn-bad); }
.pn-mark.pn-selected rect { stroke-width: 2.6; }
.pn-notice rect { fill: var(--pn-bg); stroke: var(--pn-open); stroke-width: 1.3; }
.pn-notice .pn-icon { color: var(--pn-open); }
.pn-notice.pn-selected rect { stroke-width: 2.4; }
.pn-notice .pn-passing { stroke: var(--pn-muted); stroke-dasharray: 1 4; opacity: .6; }
.pn-notice.pn-tick rect { stroke: none; fill-opacity: 0; }
.pn-notice.pn-tick.pn-selected rect { stroke: var(--pn-muted); stroke-width: 1.3; }
.pn-notice.pn-tick text { fill: var(--pn-muted); }
.pn-notice.pn-tick .pn-icon { color: var(--pn-muted); }
.pn-notice.pn-folded rect { stroke: none; fill-opacity: 0; } .pn-notice.pn-folded text { fill: var(--pn-muted); font-style: italic; }
.pn-label rect { fill: var(--pn-bg); opacity: .9; }
.pn-label .pn-leader { stroke: var(--pn-muted); stroke-dasharray: 1 2; }
.pn-label text { text-rendering: geometricPrecision; }
.pn-label.pn-caption text { font-style: italic; }
.pn-label .pn-says-cause { fill: var(--pn-muted); }
.pn-label .pn-says-fault { fill: var(--pn-bad); }
`
