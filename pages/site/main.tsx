// What write.mjs needs of the components.
import { renderToString } from 'preact-render-to-string';
import type { Report } from './Exhibit.tsx';
import { Index, type Notebook } from './Index.tsx';
import './style.css';

export { read_report } from '../records/read.ts';

export function index_page(reports: Report[], notebooks: Notebook[]): string {
  return renderToString(<Index reports={reports} notebooks={notebooks} />);
}
