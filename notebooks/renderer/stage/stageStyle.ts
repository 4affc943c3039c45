import { forcedHues, hues } from '../plots/charts/hues.js'

/** Style sheet for the stage. */
export const stageStyle = `
.pn-stagebox { ${hues} position: relative; flex: none; }
.pn-stage { display: block; overflow: visible; user-select: none; }
.pn-stage text { font: 12px var(--vscode-font-family, system-ui, sans-serif); fill: var(--pn-fg); text-anchor: middle; }
.pn-stage [role=button] { cursor: pointer; } .pn .pn-stage [role=button]:focus { outline: none; }
.pn-target { fill: transparent; stroke: none; stroke-width: 1.5; }
.pn-stage [role=button]:hover > .pn-target { fill: var(--pn-selection); }
.pn-target.pn-isoffered { stroke: var(--pn-muted); stroke-width: 1; }
.pn-target.pn-ischosen, .pn-stage [role=button]:focus-visible > .pn-target { stroke: var(--pn-focus); stroke-width: 2; }
.pn-way { stroke: var(--pn-muted); stroke-opacity: .35; stroke-dasharray: 2 3; fill: none; }
.pn-cutlink { stroke: var(--pn-purple); stroke-width: 1.5; opacity: .7; fill: none; }
.pn-disc { stroke: var(--pn-c); fill: color-mix(in srgb, var(--pn-c) 32%, var(--pn-bg)); stroke-width: 2.5; }
.pn-standsout .pn-disc { fill: var(--pn-c); stroke: var(--pn-fg); stroke-width: 3.5; }
.pn-stage .pn-standsout .pn-actorname { fill: var(--pn-bg); font-size: 15px; font-weight: 800; }
.pn-standsout .pn-actorstate { font-size: 14px; }
.pn-violator { stroke: var(--pn-bad); stroke-width: 3; fill: color-mix(in srgb, var(--pn-bad) 20%, transparent); }
.pn-alarm circle { fill: var(--pn-bad); stroke: var(--pn-bg); stroke-width: 2; } .pn-alarm path { stroke: var(--pn-bg); stroke-width: 2; }
.pn-refusedmark { stroke: var(--pn-fg); stroke-width: 2; fill: none; }
.pn-waytarget { stroke: transparent; stroke-width: 14; fill: none; cursor: pointer; } g:hover > .pn-way { stroke-opacity: 1; }
.pn-arc { stroke: var(--pn-fg); stroke-width: 2.5; opacity: .7; fill: none; } .pn-arc + .pn-arc { stroke-width: 1.5; }
.pn-offer { fill: var(--pn-green); stroke: var(--pn-bg); stroke-width: 3; paint-order: stroke; }
.pn-stage .pn-actorname { font-weight: 600; font-size: 13px; }
.pn-actorlabel, .pn-flightname { paint-order: stroke; stroke: var(--pn-bg); stroke-width: 3px; stroke-linejoin: round; }
.pn-actorstate { font-weight: 700; } .pn-actorkey { fill: var(--pn-muted); }
:is(.pn-actor-down, .pn-actor-absent) .pn-disc { stroke: var(--pn-muted); fill: none; stroke-dasharray: 3 3; }
.pn-actor-absent .pn-disc { stroke-dasharray: 1 4; }
:is(.pn-actor-down, .pn-actor-absent) .pn-actorname { opacity: .3; }
.pn-crossed, .pn-lostmark { stroke: var(--pn-red); stroke-width: 2; fill: none; }
.pn-cutoff { stroke: var(--pn-purple); stroke-dasharray: 1 5; stroke-linecap: round; fill: none; stroke-width: 3; }
.pn-flightname { pointer-events: none; }
.pn-stagebox .pn-marker { stroke: var(--pn-bg); stroke-width: .7; }
.pn .pn-stagekey { display: flex; flex-wrap: wrap; justify-content: center; gap: 0 12px; font-size: 12px; min-height: 18px; }
.pn-stagekey li { display: inline-flex; gap: 4px; align-items: center; }
.pn-menu {
  position: absolute; z-index: 3; overflow: auto; padding: 4px; font-size: 12px; border-radius: 5px;
  color: var(--vscode-menu-foreground, var(--pn-fg)); background: var(--vscode-menu-background, var(--pn-bg));
  border: 1px solid var(--vscode-menu-border, var(--pn-border)); box-shadow: 0 2px 8px var(--vscode-widget-shadow, #0004);
}
.pn-menu > b { display: block; padding: 2px 6px 4px; }
.pn .pn-menu button { display: flex; gap: 7px; width: 100%; padding: 3px 6px; text-align: left; white-space: normal; color: inherit; background: none; border: 0; }
.pn-menu button svg { flex: none; margin-top: 2px; }
.pn .pn-menu dl { display: grid; grid-template-columns: auto minmax(0, 1fr); gap: 0 10px; margin-top: 4px; padding: 4px 6px 2px; border-top: 1px solid var(--pn-border); }
.pn .pn-menu :is(dt, dd) { font-size: 12px; overflow-wrap: anywhere; } .pn-menu dt { color: var(--pn-muted); }
.pn-stagebar { display: flex; flex-wrap: wrap; gap: 4px 8px; align-items: center; }
.pn .pn-stagebar button { display: inline-flex; gap: 4px; align-items: center; }
.pn-sidebyside { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); align-items: start; }
/* A run that follows the edits is not stale. */
.pn-age:has(~ * .pn-follows) { display: none; } .pn .pn-age ~ :has(.pn-follows) { filter: none; opacity: 1; }
.pn-tracestage { margin: 6px 0; } .pn-tracestage .pn-stagebox { margin-top: 6px; } .pn-stagebar .pn-atend { margin-left: auto; }
.pn .pn-narration { min-height: 40px; margin: 4px 0; font-size: 14px; line-height: 20px; overflow-wrap: anywhere; }
.pn-narration > span { display: block; font-size: 13px; } .pn-refusal { font-weight: 600; }
.pn .pn-watched { display: flex; flex-wrap: wrap; gap: 4px 6px; margin: 4px 0; padding: 0; list-style: none; }
.pn-watched li { display: flex; gap: 5px; align-items: center; padding: 1px 9px; border: 1px solid var(--pn-border); border-radius: 11px; color: var(--pn-muted); }
.pn-watched b { color: var(--pn-fg); } .pn-watched .pn-isviolated, .pn-isviolated b { color: var(--pn-bad); border-color: var(--pn-bad); }
.pn .pn-hint { display: flex; flex-wrap: wrap; gap: 4px 8px; align-items: baseline; margin: 8px 0 4px; }
.pn .pn-parting { margin: 6px 0 8px; padding: 4px 10px; border-left: 3px solid var(--pn-focus); background: var(--pn-selection); }
.pn .pn-said { font-size: 12px; margin-bottom: 6px; }
.pn .pn-said:empty { margin: 0; } .pn-said.pn-open::before { content: '⚠ '; }
@media (prefers-reduced-motion: no-preference) { .pn-tracestage .pn-flight { transition: transform .6s ease-in-out; } }
@media (forced-colors: active) { .pn-stagebox { ${forcedHues} } .pn-violator { stroke-dasharray: 6 3; } }
`
