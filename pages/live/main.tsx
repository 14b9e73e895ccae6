// Starts the live page of a controller.
import { render } from 'preact';
import '../view/style.css';
import './style.css';
import { Controller } from './controller.ts';
import { Page } from './Page.tsx';
import { Watch } from './watch.ts';

const watch = new Watch(new Controller());
render(<Page watch={watch} />, document.getElementById('page')!);
void watch.run();
