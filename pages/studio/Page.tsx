// The whole page: the text on the left, what follows from it on the right. On a phone the text is a tab too.
import type { EditorView } from '@codemirror/view';
import { useSignal, useSignalEffect } from '@preact/signals';
import { useEffect, useMemo, useRef } from 'preact/hooks';
import { Switch } from '../view/Switch.tsx';
import { Bar } from './Bar.tsx';
import { Designer } from './designer.ts';
import type { Document } from './document.ts';
import { Divider } from './Divider.tsx';
import { Drop } from './Drop.tsx';
import { Editor, show_mistakes } from './editor/Editor.tsx';
import { press } from './keys.ts';
import { Notices } from './Notices.tsx';
import { Picture, type View } from './Picture.tsx';
import { Question } from './Question.tsx';
import { type Applied, ReviewStatus } from './ReviewStatus.tsx';
import type { Guide } from './schema/guide.ts';
import { Search } from './search.ts';
import type { Studio } from './studio.ts';

export interface PageProps {
  studio: Studio;
  guide: Guide;
  view: EditorView;
  document: Document;
}

type Tab = 'text' | View;

const TABS: { value: Tab; text: string }[] = [{ value: 'text', text: 'Text' }, { value: 'risks', text: 'Risks' }, { value: 'review', text: 'Review' }, { value: 'run', text: 'One run' }];

const VIEWS: View[] = ['risks', 'review', 'run'];

export function Page({ studio, guide, view, document }: PageProps) {
  const shown = useSignal(VIEWS.find((one) => location.hash === `#view=${one}`));
  const shows_text = useSignal(false);
  const applied = useSignal<Applied | undefined>(undefined);
  const main = useRef<HTMLElement>(null);
  const search = useMemo(() => new Search(studio), [studio]);
  const designer = useMemo(() => new Designer(studio, view), [studio, view]);
  useSignalEffect(() => {
    // As in the report, an incident opens with its run. Its edits are reviewed once somebody has asked for the review.
    const record = studio.run.value?.record;
    if (record && !shown.value) shown.value = record.design?.incident || record.findings.capabilities.length === 0 ? 'run' : 'risks';
    if (shown.value === 'review') search.follows_text.value = true;
  });
  const choose = (tab: Tab) => {
    shows_text.value = tab === 'text';
    if (tab === 'text') return;
    shown.value = tab;
    history.replaceState(null, '', `#view=${tab}`);
    main.current?.scrollTo({ top: 0 });
  };
  useSignalEffect(() => show_mistakes(view, studio.is_new.value ? [] : studio.mistakes.value));
  useEffect(() => {
    const listening = new AbortController();
    window.addEventListener('keydown', (event) => press(event, designer, document), listening);
    window.addEventListener('beforeunload', (event) => document.is_changed.value && event.preventDefault(), listening);
    return () => listening.abort();
  }, [document, designer]);
  const { makes_variant } = designer;
  return (
    <div class="studio" data-tab={shows_text.value ? 'text' : 'picture'}>
      <Bar studio={studio} document={document} designer={designer} />
      <nav class="tabs" aria-label="View">
        <Switch<Tab> label="View" choices={TABS} chosen={shows_text.value ? 'text' : (shown.value ?? (studio.is_new.value ? 'run' : 'risks'))} choose={choose} />
        {studio.run.value && !studio.variant.value && (
          <label><input type="checkbox" checked={makes_variant.value} onChange={() => (makes_variant.value = !makes_variant.value)} />Make the next change a variant</label>
        )}
      </nav>
      <section class="text" aria-label="Text">
        <Editor view={view} />
        <Divider />
      </section>
      <main ref={main}>
        <Picture studio={studio} guide={guide} designer={designer} search={search} applied={applied} shown={shown.value} show={choose} />
      </main>
      <ReviewStatus studio={studio} search={search} view={view} applied={applied.value} shows_review={shown.value === 'review' && !shows_text.value} />
      <Drop studio={studio} designer={designer} />
      <Question designer={designer} />
      <Notices studio={studio} document={document} designer={designer} />
    </div>
  );
}

