// The scenario's text, with completion, help and mistakes in place.
import { autocompletion, closeBrackets, closeBracketsKeymap, completionKeymap } from '@codemirror/autocomplete';
import { defaultKeymap, historyKeymap, indentWithTab } from '@codemirror/commands';
import { yaml } from '@codemirror/lang-yaml';
import { bracketMatching, indentOnInput, indentUnit } from '@codemirror/language';
import { lintKeymap, setDiagnostics } from '@codemirror/lint';
import type { Diagnostic } from '@codemirror/lint';
import { highlightSelectionMatches, searchKeymap } from '@codemirror/search';
import { EditorState } from '@codemirror/state';
import type { Text } from '@codemirror/state';
import { EditorView, highlightActiveLine, highlightActiveLineGutter, keymap, lineNumbers } from '@codemirror/view';
import { useEffect, useRef } from 'preact/hooks';
import type { Mistake } from '../api.ts';
import type { Guide } from '../schema/guide.ts';
import { complete_from, help_from } from './completion.ts';
import { gesture_history, gesture_number, touched_text } from './gesture.ts';
import { look } from './look.ts';
import { number_handles } from './numbers.ts';

export interface EditorOptions {
  text: string;
  guide: Guide;
  /** Called with the text after each change, and with the number of the gesture if a hand made it. */
  write: (text: string, gesture: number | undefined) => void;
}

/** Where every line ends in the same way, new lines do too; otherwise each line keeps its own end. */
function line_ends(text: string): string {
  const all = text.split('\n').length - 1;
  const with_return = text.split('\r\n').length - 1;
  return all > 0 && all === with_return ? '\r\n' : '\n';
}

export function make_editor({ text, guide, write }: EditorOptions): EditorView {
  const nonce = document.querySelector<HTMLMetaElement>('meta[name=nonce]')?.content ?? '';
  return new EditorView({
    state: EditorState.create({
      doc: text,
      extensions: [
        EditorView.cspNonce.of(nonce),
        EditorState.lineSeparator.of(line_ends(text)),
        EditorView.contentAttributes.of({ 'aria-label': 'Scenario', 'aria-describedby': 'editor-keys', spellcheck: 'false', tabindex: '0' }),
        EditorView.lineWrapping,
        lineNumbers(),
        highlightActiveLineGutter(),
        highlightActiveLine(),
        gesture_history,
        touched_text,
        yaml(),
        indentUnit.of('  '),
        indentOnInput(),
        bracketMatching(),
        closeBrackets(),
        highlightSelectionMatches(),
        autocompletion({ override: [complete_from(guide)], icons: false }),
        help_from(guide),
        number_handles(guide),
        look,
        keymap.of([
          ...closeBracketsKeymap, ...completionKeymap, ...historyKeymap, ...searchKeymap, ...lintKeymap,
          ...defaultKeymap, indentWithTab,
        ]),
      ],
    }),
    // The simulation begins first, and runs while the editor draws.
    dispatchTransactions: (transactions, view) => {
      const last = transactions[transactions.length - 1];
      if (last && transactions.some((transaction) => transaction.docChanged)) {
        const text = last.newDoc.sliceString(0, undefined, last.startState.lineBreak);
        write(text, transactions.map(gesture_number).find((number) => number !== undefined));
      }
      view.update(transactions);
    },
  });
}

/** The program counts characters, the editor counts UTF-16 units. */
function offset_of(doc: Text, line: number, column: number): number {
  const at = doc.line(Math.min(Math.max(line, 1), doc.lines));
  return at.from + [...at.text].slice(0, Math.max(column, 1) - 1).join('').length;
}

export function diagnostics_of(doc: Text, mistakes: readonly Mistake[]): Diagnostic[] {
  return mistakes
    .filter((mistake) => mistake.line > 0)
    .map((mistake) => {
      const from = offset_of(doc, mistake.line, mistake.column);
      const to = offset_of(doc, mistake.line, mistake.column + Math.max(mistake.length, 1));
      return {
        from,
        to: Math.max(from, to),
        severity: mistake.is_remark ? ('info' as const) : ('error' as const),
        message: mistake.hint ? `${mistake.message}\n${mistake.hint}` : mistake.message,
      };
    });
}

export function show_mistakes(view: EditorView, mistakes: readonly Mistake[]): void {
  view.dispatch(setDiagnostics(view.state, diagnostics_of(view.state.doc, mistakes)));
}

export function Editor({ view }: { view: EditorView }) {
  const place = useRef<HTMLDivElement>(null);
  useEffect(() => {
    place.current!.prepend(view.dom);
    view.requestMeasure();
  }, [view]);
  return (
    <div class="editor" ref={place}>
      <small id="editor-keys">Tab indents. To leave the editor, press Escape and then Tab.</small>
    </div>
  );
}
