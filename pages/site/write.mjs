// Writes the site: node write.mjs FOLDER SCENARIO.yaml... NOTEBOOK.ipynb...   CHOKEPOINT is the path of the program.
import { build } from 'esbuild';
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, extname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

const [folder, ...sources] = process.argv.slice(2);
const program = process.env.CHOKEPOINT;
if (!program || sources.length === 0) {
  console.error('usage: CHOKEPOINT=PROGRAM node write.mjs FOLDER SCENARIO.yaml... NOTEBOOK.ipynb...');
  process.exit(2);
}
const here = fileURLToPath(new URL('.', import.meta.url));
const WAY_BACK = '<nav class="way-back"><a href="index.html">← All outages</a></nav>';

/** The components, ready to run here, and their style. */
async function built() {
  const out = mkdtempSync(join(tmpdir(), 'chokepoint-site-'));
  const common = { outdir: out, bundle: true, minify: true, charset: 'utf8', logLevel: 'warning' };
  await build({
    ...common,
    entryPoints: [`${here}main.tsx`],
    outExtension: { '.js': '.mjs' },
    format: 'esm',
    platform: 'node',
    jsx: 'automatic',
    jsxImportSource: 'preact',
  });
  const site = await import(pathToFileURL(join(out, 'main.mjs')));
  const style = readFileSync(join(out, 'main.css'), 'utf8').trim();
  rmSync(out, { recursive: true });
  return { ...site, style };
}

const { index_page, read_report, style } = await built();
const frame = readFileSync(`${here}page.html`, 'utf8');

function write_page(name, title, body) {
  const parts = { TITLE: title, BODY: body, STYLE: style, STYLE_SHA256: createHash('sha256').update(style).digest('base64') };
  writeFileSync(join(folder, name), frame.replace(/\{\{(\w+)\}\}/g, (_, part) => parts[part]));
}

function write_report(scenario, href) {
  const file = join(folder, href);
  execFileSync(program, ['report', scenario, '-o', file], { stdio: ['ignore', 'ignore', 'inherit'] });
  const page = readFileSync(file, 'utf8');
  writeFileSync(file, page.replace('<body>', `<body>\n${WAY_BACK}`));
  const { runs, stories } = read_report(/id="report">(.*?)<\/script>/s.exec(page)[1]);
  return { href, record: runs[0], story: stories[0] };
}

const ENTITIES = { '&lt;': '<', '&gt;': '>', '&quot;': '"', '&#x27;': "'", '&amp;': '&' };

/** A map has its own script, which the lesson's page forbids. So it becomes a page of its own. */
function write_map(escaped, href) {
  writeFileSync(join(folder, href), escaped.replace(/&[^;]+;/g, (entity) => ENTITIES[entity] ?? entity));
  return `src="${href}"`;
}

/** Runs a notebook. Its pictures need a text, and its tables bring styles that the page forbids. */
function write_notebook(notebook, href) {
  const words = ['-m', 'nbconvert', '--to', 'html', '--template', 'basic', '--execute', '--stdout', '--log-level', 'ERROR', notebook];
  const env = { ...process.env, PYDEVD_DISABLE_FILE_VALIDATION: '1' }; // else Python warns about its debugger
  let maps = 0;
  const body = execFileSync('/usr/bin/python3', words, { encoding: 'utf8', maxBuffer: 1 << 28, env })
    .replace(/srcdoc=(["'])(.*?)\1/gs, (_, _quote, page) => write_map(page, href.replace(/\.html$/, `-map-${++maps}.html`)))
    .replace(/<style[^>]*>.*?<\/style>/gs, '')
    .replace(/<a class="anchor-link".*?<\/a>/g, '')
    .replace(/(<[^<>]*?) style="[^"]*"/g, '$1')
    .replace(/<img (?![^>]*alt=)/g, '<img alt="Diagram drawn by the code above" ')
    .replaceAll('.ipynb"', '.html"')
    .replaceAll(' border="1"', '')
    .replaceAll('<th></th>', '<td></td>')
    .replace(/<table.*?<\/table>/gs, (table) => `<div class="wide" tabindex="0">${table}</div>`);
  const title = /<h1[^>]*>(.*?)<\/h1>/s.exec(body)?.[1] ?? basename(notebook);
  write_page(href, title, `${WAY_BACK}\n<main class="notebook">${body}</main>`);
  return { href, title };
}

mkdirSync(folder, { recursive: true });
const reports = [];
const notebooks = [];
for (const source of sources) {
  console.error(`== ${source}`);
  const href = `${basename(source, extname(source))}.html`;
  if (extname(source) === '.ipynb') notebooks.push(write_notebook(source, href));
  else reports.push(write_report(source, href));
}
write_page('index.html', 'The outage museum', index_page(reports, notebooks));
