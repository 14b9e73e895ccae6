// What needs a decision, or stands in the way of a new picture. Floats, so that nothing moves.
import { list_of, plural } from '../text/names.ts';
import type { Designer } from './designer.ts';
import type { Document } from './document.ts';
import { replace_text } from './editor/gesture.ts';
import type { Studio } from './studio.ts';

export interface NoticesProps {
  studio: Studio;
  document: Document;
  designer: Designer;
}

export function Notices({ studio, document, designer }: NoticesProps) {
  const { view } = designer;
  const errors = studio.mistakes.value.filter((mistake) => !mistake.is_remark && !studio.is_new.value);
  const first = errors[0];
  const played = studio.played.value;
  const reload = async () => {
    try {
      replace_text(view, (await document.reload()).replaceAll('\r\n', '\n'));
    } catch (error) {
      document.message.value = (error as Error).message;
    }
  };
  const go_to_first = () => {
    const line = view.state.doc.line(Math.min(Math.max(first!.line, 1), view.state.doc.lines));
    view.dispatch({ selection: { anchor: line.from }, scrollIntoView: true });
    view.focus();
  };
  return (
    <div class="notices" role="status">
      {played.length > 0 && (
        <p class="notice is-calm">
          Only {list_of(played.map((failure) => failure.name))} {played.length > 1 ? 'fail' : 'fails'} in this run.
          <button type="button" onClick={() => studio.play([])}>
            Back to the scenario's faults
          </button>
        </p>
      )}
      {studio.trouble.value && <p class="notice">{studio.trouble.value}</p>}
      {first && (
        <p class="notice">
          <b>{errors.length === 1 ? 'One mistake in the text.' : `${plural(errors.length, 'mistake')} in the text.`}</b>{' '}
          {first.message}
          {first.line > 0 && (
            <button type="button" onClick={go_to_first}>
              Line {first.line}
            </button>
          )}
        </p>
      )}
      {document.message.value && (
        <p class="notice">
          {document.message.value}
          {document.has_conflict.value && (
            <>
              <button type="button" onClick={() => void designer.in_turn(() => document.overwrite())}>
                Save mine
              </button>
              <button type="button" onClick={() => void designer.in_turn(reload)}>
                Load theirs
              </button>
            </>
          )}
          <a download={document.name} href={`data:text/yaml;charset=utf-8,${encodeURIComponent(studio.text.value)}`}>Download my text</a>
        </p>
      )}
    </div>
  );
}
