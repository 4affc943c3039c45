/** Style sheet for what all reports have: the heading, the reason, warnings, and the folded details. */
export const reportStyle = `
.pn-check { container-type: inline-size; max-width: 1280px; }
.pn-good { color: var(--pn-good); } .pn-bad { color: var(--pn-bad); } .pn-open { color: var(--pn-open); }
/* Notes that do not fit beside the heading go below it as a whole. */
.pn-headline { position: relative; display: flex; flex-wrap: wrap; gap: 0 12px; align-items: baseline; padding: 2px 0; }
.pn-headline:has(> svg) { padding-left: 26px; } .pn-headline > svg { position: absolute; top: 4px; left: 0; stroke-width: 2.2; }
.pn-headline > span, .pn-headline h3 { min-width: 0; color: var(--pn-fg); } .pn-headline h3 { font-size: 15px; line-height: 22px; }
.pn-headline > p { min-width: 0; font-size: 12px; color: var(--pn-muted); }
.pn .pn-reason { font-size: 14px; line-height: 21px; margin: 0 0 8px; }
.pn .pn-aftermath { margin: 2px 0 6px; }
.pn .pn-rules li { margin: 0 0 6px; padding-left: 8px; border-left: 2px solid var(--pn-border); overflow-wrap: anywhere; }
.pn .pn-reason + .pn-aftermath { margin-top: -7px; }
.pn code { font: .92em var(--pn-code); color: inherit; padding: 1px 3px; border-radius: 3px; background: var(--vscode-textCodeBlock-background, #8882); }
.pn .pn-check > :is(.pn-reason, .pn-headline + .pn-aftermath) { margin-left: 26px; margin-bottom: 4px; }
.pn .pn-unknown { margin: 2px 0 6px 26px; } .pn .pn-trace > .pn-unknown { margin: 8px 0 0; }
.pn .pn-unknown h4 { margin: 6px 0 0; font-weight: 600; }
.pn-unknown dl { display: grid; grid-template-columns: max-content minmax(0, 1fr); gap: 2px 12px; align-items: baseline; }
.pn-unknown dt { color: var(--pn-muted); } .pn-unknown dd { grid-column: 2; overflow-wrap: anywhere; }
.pn .pn-advice { margin-left: 6px; padding: 1px 8px; white-space: nowrap; }
.pn .pn-fix { margin: 2px 0 4px 26px; } .pn .pn-fix .pn-aftermath { margin: 0; }
.pn-age-stale ~ * .pn-advice { display: none; }
.pn .pn-running { margin: 0 0 4px; font-size: 12px; color: var(--pn-muted); }
.pn-running ~ div .pn-headline { padding-left: 26px; } .pn .pn-running ~ .pn-assumed { margin-bottom: 6px; }
.pn-limits { max-width: 900px; line-height: 20px; } .pn .pn-limits p + p { margin-top: 6px; }
.pn-limit { display: flex; gap: 8px; padding: 6px 0 !important; }
.pn-limit svg { color: var(--pn-open); margin-top: 1px; }

.pn .pn-properties { display: flex; gap: 0 18px; margin: 2px 0 6px; font-size: 12px; }
.pn-properties li, .pn .pn-properties button { display: flex; gap: 5px; align-items: center; min-width: 0; }
.pn-properties span { color: var(--pn-muted); overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.pn .pn-properties button { padding: 2px 0; color: inherit; background: none !important; border: 0; border-bottom: 2px solid var(--pn-border); border-radius: 0; }
.pn .pn-properties [aria-current=true] { border-bottom-color: var(--pn-focus); }
.pn-properties [aria-current=true] span, .pn-properties button:hover span { color: var(--pn-fg); }

.pn-foot { display: flex; gap: 6px; align-items: center; }
.pn-trace > .pn-foot { margin-top: 8px; }
.pn .pn-assumed { margin: 0 4px 0 26px; min-width: 0; font-size: 12px; color: var(--pn-muted); }
.pn .pn-quiet, .pn .pn-beyondbound button, .pn .pn-assumed + button { flex: none; padding: 1px 4px; background: none; border-color: transparent; color: var(--vscode-textLink-foreground, inherit); }
.pn .pn-beyondbound { margin-left: 21px; } .pn .pn-beyondbound button { white-space: normal; text-align: left; }
.pn-disclose { display: flex; gap: 2px; align-items: center; } .pn-disclose[aria-expanded=true] svg { rotate: 90deg; }
.pn-warnings { display: flex; gap: 0 10px; padding-left: 2px; font-size: 12px; line-height: 20px; }
.pn-trace > .pn-warnings { --pn-lines: 1; margin-top: 6px; }
.pn-warnings svg { margin-top: 3px; color: var(--pn-open); } .pn-warnings ul { min-width: 0; font-size: inherit; line-height: inherit; } .pn-warnings > span { flex: none; }
.pn-check:not(:has(.pn-more)) .pn-warnings li { overflow: hidden; display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: var(--pn-lines, 3); }
.pn-check:not(:has(.pn-more)) .pn-warnings li + li, .pn-check:has(.pn-more) .pn-warnings > span { display: none; }
.pn-proofs { margin-left: 21px; max-width: 900px; } .pn-proofs > div { margin-left: 5px; overflow-wrap: anywhere; }
.pn .pn-proofs ul { list-style: disc; padding-left: 18px; } .pn .pn-proofs li { margin-top: 8px; line-height: 20px; }
.pn-proofs li > span { white-space: nowrap; }
.pn-proofs li p { display: flex; flex-wrap: wrap; gap: 0 16px; font-size: 12px; } .pn .pn-proofs .pn-link { white-space: normal; text-align: left; }

.pn-tabs { display: flex; flex-wrap: wrap; gap: 0 4px; margin: 6px 0 4px; border-bottom: 1px solid var(--pn-border); }
.pn .pn-tabs button { margin-bottom: -1px; padding: 4px 8px; color: var(--pn-muted); background: none !important; border: 0; border-radius: 0; }
.pn .pn-tabs button:is(:hover, [aria-selected=true]) { color: var(--pn-fg); }
.pn .pn-tabs button[aria-selected=true] { padding-bottom: 2px; border-bottom: 2px solid var(--pn-focus); }
.pn-more { padding: 2px 0 8px; }
.pn .pn-more > :not(:first-child) { margin-top: 14px; padding-top: 10px; border-top: 1px solid var(--pn-border); }
.pn .pn-more > :first-child { margin-top: 6px; }
.pn .pn-more h4, .pn .pn-more > details > summary, .pn .pn-details h5 { margin: 0 0 4px; font-weight: 600; }
.pn .pn-verdicts { width: 100%; margin-top: 10px; } .pn .pn-more .pn-verdicts { margin-top: 0; }
.pn-verdicts tbody tr { color: inherit; } .pn-verdicts tbody tr + tr { border-top: 1px solid var(--pn-border); }
.pn-verdicts tbody td, .pn-verdicts tbody th { padding-top: 5px; padding-bottom: 5px; color: var(--pn-fg); }
.pn-verdicts tbody th { font-weight: 600; }
.pn-verdicts td:last-child { padding-right: 0; text-align: right; }
.pn-verdict { display: flex; gap: 6px; white-space: nowrap; }
.pn-good .pn-verdict svg { color: var(--pn-good); } .pn-bad .pn-verdict svg { color: var(--pn-bad); }
.pn-open .pn-verdict svg { color: var(--pn-open); }
.pn-expectation { display: block; font-size: 11px; color: var(--pn-muted); }
.pn .pn-assumptions ul { columns: 340px; list-style: disc; } .pn-assumptions li { margin-left: 16px; font-size: 12px; break-inside: avoid; }

@container (max-width: 640px) {
  .pn .pn-properties, .pn-foot { flex-wrap: wrap; }
  .pn .pn-assumed { flex-basis: 100%; }
  .pn .pn-assumed + button { margin-left: 22px; }
  .pn-verdicts, .pn-verdicts tbody, .pn-verdicts tr { display: block; }
  .pn-verdicts thead { display: none; }
  .pn-verdicts tbody tr { display: flex; flex-wrap: wrap; padding: 5px 0; gap: 2px 8px; }
  .pn-verdicts tbody th { flex: 1; min-width: 60%; padding: 0; }
  .pn-verdicts tbody td { padding: 0; } .pn-verdicts td:nth-child(3) { flex-basis: 100%; }
}
`
