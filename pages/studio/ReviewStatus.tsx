// The verdict on the last edit: how the review's list has changed. It stands below all views, so that nothing moves under a hand.
import type { EditorView } from '@codemirror/view';
import { useEffect, useRef } from 'preact/hooks';
import { headline_of } from '../records/reviews.ts';
import { plural } from '../text/names.ts';
import { Statements } from '../view/Sections.tsx';
import { replace_text } from './editor/gesture.ts';
import { list_changes } from './review_changes.ts';
import type { Result, Search } from './search.ts';
import type { Studio } from './studio.ts';

const MOST_CHANGES = 3;

/** A fix, and the text around it. */
export interface Applied {
  text: string;
  before: string;
  after: string;
}

const name_of = (variant: string) => variant || 'the base design';

function Step({ before, now }: { before: Result; now: Result }) {
  const changes = list_changes(before.report, now.report);
  const occasion = before.variant === now.variant ? 'After this edit' : `From ${name_of(before.variant)} to ${name_of(now.variant)}`;
  return (
    <>
      <p><b>{occasion}: {headline_of(now.report)}</b>{changes.length === 0 && ' The list is the same.'}</p>
      <Statements rows={changes.slice(0, MOST_CHANGES).map(({ label, text }) => [label, text])} />
      {changes.length > MOST_CHANGES && <p class="soft">The list has {plural(changes.length - MOST_CHANGES, 'more change')}.</p>}
    </>
  );
}

function State({ studio, search }: { studio: Studio; search: Search }) {
  if (search.step.value) return <Step {...search.step.value} />;
  if (search.is_final.value) return <p><b>Review: {headline_of(search.report.value!)}</b></p>;
  if (studio.has_errors.value) return <p>The review waits until the text has no mistake.</p>;
  if (!search.is_stopped.value) return <p><b>No verdict yet.</b> The review is running.</p>;
  return (
    <p>
      <b>No verdict.</b> {search.error.value ? `The review has failed: ${search.error.value}` : 'The review was stopped.'}{' '}
      <button type="button" class="review-action" onClick={() => search.start()}>Continue</button>
    </p>
  );
}

export interface ReviewStatusProps {
  studio: Studio;
  search: Search;
  view: EditorView;
  applied?: Applied;
  /** The page already has its headline. */
  shows_review: boolean;
}

export function ReviewStatus({ studio, search, view, applied, shows_review }: ReviewStatusProps) {
  const status = useRef<HTMLElement>(null);
  useEffect(() => {
    if (applied) status.current?.focus(); // the pressed button goes away
  }, [applied]);
  const searched = search.searched.value;
  const has_news = !shows_review || !search.is_final.value || search.step.value || searched !== undefined;
  if (!search.follows_text.value || !has_news) return null;
  const undo = () => {
    replace_text(view, applied!.before);
    status.current?.focus();
  };
  return (
    <section class="review-status" aria-label="Verdict of the review" tabIndex={0} ref={status}>
      <div aria-live="polite">
        {applied?.after === studio.text.value && (
          <p><b>Applied:</b> {applied.text} <button type="button" class="review-action" onClick={undo}>Undo</button></p>
        )}
        <State studio={studio} search={search} />
      </div>
      {searched !== undefined && (
        <p class="review-progress">
          <progress aria-label={`Review of ${name_of(searched)}`} value={search.progress.value} />{' '}
          <button type="button" class="review-action" onClick={() => search.stop()}>Stop</button>
        </p>
      )}
    </section>
  );
}
