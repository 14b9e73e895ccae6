// The whole page: the text on the left, what follows from it on the right. On a phone the text is a tab too.
import type { EditorView } from '@codemirror/view';
import { undo } from '@codemirror/commands';
import { useSignal, useSignalEffect } from '@preact/signals';
import { useEffect, useMemo, useRef } from 'preact/hooks';
import { Switch } from '../view/Switch.tsx';
import { Bar } from './Bar.tsx';
import type { Document } from './document.ts';
import { Divider } from './Divider.tsx';
import { Drop } from './Drop.tsx';
import { Editor, show_mistakes } from './editor/Editor.tsx';
import { Notices } from './Notices.tsx';
import { Picture, type View } from './Picture.tsx';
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
  useSignalEffect(() => show_mistakes(view, studio.mistakes.value));
  useEffect(() => {
    const press = (event: KeyboardEvent) => {
      const is_command = (event.ctrlKey || event.metaKey) && !event.altKey;
      if (!is_command) return;
      const has_own_undo = view.hasFocus || (event.target instanceof HTMLInputElement && ['search', 'text'].includes(event.target.type));
      if (event.key === 's') {
        event.preventDefault();
        void document.save();
      } else if (event.key === 'z' && !event.shiftKey && !has_own_undo) {
        event.preventDefault();
        undo(view);
      }
    };
    const leave = (event: BeforeUnloadEvent) => {
      if (document.is_changed.value) event.preventDefault();
    };
    window.addEventListener('keydown', press);
    window.addEventListener('beforeunload', leave);
    return () => {
      window.removeEventListener('keydown', press);
      window.removeEventListener('beforeunload', leave);
    };
  }, [document, view]);
  return (
    <div class="studio" data-tab={shows_text.value ? 'text' : 'picture'}>
      <Bar studio={studio} document={document} />
      <nav class="tabs" aria-label="View">
        <Switch<Tab> label="View" choices={TABS} chosen={shows_text.value ? 'text' : (shown.value ?? 'risks')} choose={choose} />
      </nav>
      <section class="text" aria-label="Text">
        <Editor view={view} />
        <Divider />
      </section>
      <main ref={main}>
        <Picture studio={studio} guide={guide} view={view} search={search} applied={applied} shown={shown.value} show={choose} />
      </main>
      <ReviewStatus studio={studio} search={search} view={view} applied={applied.value} shows_review={shown.value === 'review' && !shows_text.value} />
      <Drop studio={studio} view={view} />
      <Notices studio={studio} document={document} view={view} />
    </div>
  );
}

