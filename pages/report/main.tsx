// Starts the report page with the data that stands in it.
import { render } from 'preact';
import { Playbacks } from '../records/playbacks.ts';
import { read_report } from '../records/read.ts';
import { follow_printing } from '../view/paper.ts';
import '../view/style.css';
import { App } from './App.tsx';

const page = document.getElementById('page')!;
page.textContent = '';
const report = read_report(document.getElementById('report')!.textContent!);
render(<Playbacks.Provider value={report.playbacks}><App report={report} name={document.title} /></Playbacks.Provider>, page);
follow_printing();
