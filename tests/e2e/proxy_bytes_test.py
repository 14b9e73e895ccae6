"""What a fault spares passes the proxy byte for byte. Each test plays both the client and the service."""
import concurrent.futures
import hashlib
import json
import os
import random
import socket
import struct
import subprocess
import sys
import unittest

from proxied import LONG, PATIENCE, SPARING_RULES, Proxy, connect, listens, receive, wait_until

GET = b"GET / HTTP/1.1\r\nHost: h\r\n\r\n"
HIT = b"GET /hit HTTP/1.1\r\nHost: h\r\n\r\n"
OK = b"HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok"
REFUSAL = b"HTTP/1.1 429 Too Many Requests\r\nContent-Length: 0\r\n\r\n"
CONTINUE = b"HTTP/1.1 100 Continue\r\n\r\n"
CHUNKED = b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"
ABORT, DELAY, LIE = SPARING_RULES[1:]
FIELDS = [b"x-lower: a", b"X-UPPER:b", b"Set-Cookie: a=1", b"set-cookie:  b=2 \t", b"Set-Cookie: a=1", b"X-Empty:",
          b"X-Folded: a\r\n b", b"X-Latin: \xe9", b"Accept-Encoding: gzip", b"Connection: keep-alive", b"TE: trailers"]


def sized(start, body):
    return start + b"Content-Length: %d\r\n\r\n" % len(body) + body


def chunked(start, body):
    return start + b"Transfer-Encoding: chunked\r\n\r\n%x\r\n%s\r\n0\r\n\r\n" % (len(body), body)


def draw_fields(draw):
    fields = draw.choices(FIELDS, k=draw.randrange(6))
    if draw.random() < 0.05:
        fields.append(b"X-Large: " + b"x" * 100_000)
    return b"".join(field + b"\r\n" for field in fields)


def draw_content(draw):
    return draw.choice([b"x", HIT, OK, b"0\r\n\r\n", b'{"id": 1, "method": "other"}',
                        draw.randbytes(draw.randrange(1, 300)), draw.randbytes(draw.randrange(1, 20_000))])


def draw_body(draw):
    """The field that frames a body, the empty line, and the body."""
    if draw.random() < 0.4:
        return sized(b"", draw.choice([b"", draw_content(draw)]))
    body = draw.choice([b"Transfer-Encoding: chunked", b"transfer-encoding: gzip, Chunked"]) + b"\r\n\r\n"
    for _ in range(draw.randrange(4)):
        content = draw_content(draw)
        size = draw.choice([b"%x", b"%X", b"%06x", b"%x;name", b'%x;a=1;b="c d"']) % len(content)
        body += size + b"\r\n" + content + b"\r\n"
    trailers = draw.choice([b"", b"X-Sum: 1\r\nx-sum:2\r\n"])
    return body + draw.choice([b"0", b"000", b"0;last"]) + b"\r\n" + trailers + b"\r\n"


def draw_exchange(draw):
    method = draw.choice([b"GET", b"HEAD", b"POST", b"PUT", b"M-SEARCH"])
    request = method + b" /a%20b?c=/hit HTTP/1.1\r\n" + draw_fields(draw)
    request += draw_body(draw) + draw.choice([b"", b"", b"\r\n"]) if method in (b"POST", b"PUT") else b"\r\n"
    status = draw.choice([b"200 OK", b"200 ", b"404 not here", b"599 Odd", b"204 No Content", b"304 Not Modified"])
    answer = draw.choice([b"", b"", CONTINUE, b"HTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\n" * 2])
    answer += b"HTTP/1.1 " + status + b"\r\n" + draw_fields(draw)
    if method == b"HEAD" or status[:3] in (b"204", b"304"):
        return request, answer + draw.choice([b"", b"Content-Length: 7\r\n", b"Transfer-Encoding: chunked\r\n"]) + b"\r\n"
    return request, answer + draw_body(draw)


def split(draw, stream):
    """At drawn points, most of them near line ends."""
    points = {draw.randrange(len(stream)) for _ in range(draw.randrange(4))}
    for _ in range(draw.randrange(12)):
        points.add(stream.find(b"\r\n", draw.randrange(len(stream))) + draw.randrange(-2, 6))
    points = sorted(point for point in points | set(range(0, len(stream), 30_000)) if 0 < point < len(stream))
    return [stream[begin:end] for begin, end in zip([0, *points], [*points, len(stream)])]


def reset(peer):
    peer.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
    peer.close()


class Wire(unittest.TestCase):
    flags = ["--http"]

    def setUp(self):
        self.listener = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        self.listener.settimeout(PATIENCE)
        self.proxy = Proxy(self, self.listener.getsockname()[1], *self.flags)

    def client(self):
        return self.enterContext(connect(self.proxy.port))

    def accept(self):
        service = self.enterContext(self.listener.accept()[0])
        service.settimeout(PATIENCE)
        service.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        return service

    def open(self, first):
        client = self.client()
        client.sendall(first)
        service = self.accept()
        self.expect(service, first)
        return client, service

    def expect(self, peer, stream):
        self.assertEqual(receive(peer, len(stream)), stream)

    def passes(self, sender, receiver, stream):
        sender.sendall(stream)
        self.expect(receiver, stream)

    def used_little_memory_since(self, before):
        if not os.environ.get("SANITIZED"):  # a sanitizer keeps freed memory
            self.assertLess(self.proxy.peak_megabytes() - before, 8)


class AnyStream:
    """Holds with and without a filter, and under each rule that spares it."""

    def rules(self):
        for rule in SPARING_RULES if self.flags else [None, {"kind": "delay", "up": True, "down": True, "delay_s": 0.002}]:
            self.proxy.follow(rule)
            yield rule

    def test_both_half_closes_pass(self):
        for _ in self.rules():
            client, service = self.open(GET)
            client.shutdown(socket.SHUT_WR)
            self.assertEqual(receive(service), b"")
            self.passes(service, client, OK)
            client, service = self.open(b"PUT / HTTP/1.1\r\nContent-Length: 4\r\n\r\n")
            self.passes(service, client, OK)
            service.shutdown(socket.SHUT_WR)
            self.assertEqual(receive(client), b"")
            self.passes(client, service, b"rest")

    def test_an_answer_ends_as_the_service_ends_it(self):
        for _ in self.rules():
            for answer in (b"HTTP/1.0 200 OK\r\n\r\nuntil the end", OK[:-1], OK[:20], CHUNKED + b"5\r\nab",
                           CHUNKED + b"2\r\nab\r\n", CHUNKED + b"0\r\n", b""):
                client, service = self.open(b"GET / HTTP/1.0\r\n\r\n")
                service.sendall(answer)
                service.close()
                self.assertEqual(receive(client), answer)
                client, service = self.open(GET)
                service.sendall(answer)
                reset(service)
                self.expect(client, answer)
                self.assertRaises(ConnectionResetError, client.recv, 1)

    def test_an_early_answer_outlives_the_reset_of_its_upload(self):
        answer = sized(b"HTTP/1.1 413 Too Large\r\n", b"why" * 3000)
        for _ in self.rules():
            client, service = self.open(b"PUT / HTTP/1.1\r\nContent-Length: 9000000000\r\n\r\n")
            with concurrent.futures.ThreadPoolExecutor() as threads:
                upload = threads.submit(lambda: [client.sendall(bytes(1 << 20)) for _ in range(8000)])
                receive(service, 200_000)
                service.sendall(answer)
                reset(service)
                self.assertIsInstance(upload.exception(), ConnectionError)
            self.expect(client, answer)

    def test_the_service_sees_a_client_leave(self):
        for _ in self.rules():
            client, service = self.open(GET)
            self.passes(service, client, CHUNKED)
            reset(client)
            self.assertRaises(ConnectionResetError, service.recv, 1)
        wait_until(lambda: self.proxy.order("status")["open"] == 0)

    def test_the_client_sees_the_service_close_an_idle_connection(self):
        for _ in self.rules():
            for goodbye in (b"", b"HTTP/1.1 408 Request Timeout\r\n\r\n"):
                client, service = self.open(GET)
                self.passes(service, client, OK)
                service.sendall(goodbye)
                service.close()
                self.assertEqual(receive(client), goodbye)

    def test_the_service_may_speak_first(self):
        client, service = self.client(), self.accept()
        self.passes(service, client, b"220 ready\r\n")
        self.passes(client, service, b"QUIT")

    def test_large_bodies_pass_both_ways_at_once_in_little_memory(self):
        block, blocks = random.Random(1).randbytes(1 << 20), 96
        starts = [b"PUT / HTTP/1.1\r\nContent-Length: %d\r\n\r\n" % (blocks * len(block)), CHUNKED]
        pieces = [block, b"100000\r\n" + block + b"\r\n"]

        def send(peer, piece):
            digest = hashlib.md5()
            for _ in range(blocks):
                peer.sendall(piece)
                digest.update(piece)
            return digest.digest()

        def digest_of(peer, piece):
            digest = hashlib.md5()
            for _ in range(blocks):
                digest.update(receive(peer, len(piece)))
            return digest.digest()

        self.proxy.follow(LIE if self.flags else None)
        before = self.proxy.peak_megabytes()
        client, service = self.open(starts[0])
        self.passes(service, client, starts[1])
        with concurrent.futures.ThreadPoolExecutor(2) as threads:
            sent = threads.map(send, [client, service], pieces)
            got = [digest_of(service, pieces[0]), digest_of(client, pieces[1])]  # the answer has to wait
        self.assertEqual(got, list(sent))
        self.used_little_memory_since(before)


class Tcp(AnyStream, Wire):
    flags = []

    def test_a_client_that_only_listens_is_served(self):
        client = self.client()
        client.shutdown(socket.SHUT_WR)
        self.passes(self.accept(), client, b"the time")

    def test_the_port_of_a_witness_is_an_ordinary_one_afterwards(self):
        own = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        port = 0
        for listener in (own, self.listener):
            client = self.enterContext(socket.socket())
            client.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            client.bind(("127.0.0.2" if port else "127.0.0.1", port))
            port = client.getsockname()[1]
            if listener is own:
                self.proxy.order("witness", from_port=port, to_port=own.getsockname()[1])
            client.connect(("127.0.0.1", self.proxy.port))
            self.listener = listener
            self.passes(client, self.accept(), b"x")


class Http(AnyStream, Wire):
    def is_still_read(self, client):
        """The proxy knows where the next request begins."""
        self.proxy.follow(ABORT)
        client.sendall(HIT)
        self.expect(client, REFUSAL)

    def test_drawn_messages_pass_however_they_are_split(self):
        for seed in range(200):
            draw = random.Random(seed)
            rule = SPARING_RULES[seed % len(SPARING_RULES)]
            self.proxy.follow(rule)
            client, service = self.open(GET)
            self.passes(service, client, OK)
            for _ in range(3):
                requests, answers = zip(*(draw_exchange(draw) for _ in range(draw.choice([1, 1, 3]))))
                for piece in split(draw, b"".join(requests)):
                    client.sendall(piece)
                    if rule:  # which holds a header until it is complete
                        self.assertEqual(self.proxy.touched(), 0)
                    else:
                        self.expect(service, piece)
                if rule:
                    self.expect(service, b"".join(requests))
                for piece in split(draw, b"".join(answers)):
                    self.passes(service, client, piece)
            self.is_still_read(client)
            client.close()
            self.assertEqual(receive(service), b"", f"seed {seed}")
            service.close()

    def test_each_byte_passes_at_once(self):
        chunks = b"A;x=y\r\ndata: 12\n\n\r\n1\r\n\n\r\n0\r\nX-Sum: 1\r\n\r\n"
        for body in (chunks, b"0\r\n\r\n"):
            self.proxy.follow(None)
            client, service = self.open(b"P")
            for byte in b"UT / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n" + body:
                self.passes(client, service, bytes([byte]))
            for byte in CONTINUE + CHUNKED + body:
                self.passes(service, client, bytes([byte]))
            self.is_still_read(client)

    def test_the_service_decides_whether_an_upload_continues(self):
        for _ in self.rules():
            client, service = self.open(b"PUT / HTTP/1.1\r\nExpect: 100-continue\r\nAccept-Encoding: gzip\r\n"
                                        b"Content-Length: 2\r\n\r\n")
            self.passes(service, client, CONTINUE)
            self.passes(client, service, b"{")
            self.passes(service, client, OK)
            self.passes(client, service, b"}")
            self.is_still_read(client)

    def test_a_tunnel_is_not_read_and_a_refused_one_is_no_tunnel(self):
        switch = b"HTTP/1.1 101 Switching Protocols\r\nUpgrade: %s\r\n\r\n"
        for request, consent in [
                (b"GET / HTTP/1.1\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n", switch % b"websocket"),
                (b"GET / HTTP/1.1\r\nUpgrade: h2c\r\nHTTP2-Settings: AAMAAABk\r\n\r\n", switch % b"h2c"),
                (b"CONNECT h:80 HTTP/1.1\r\n\r\n", b"HTTP/1.1 200 Connection established\r\n\r\n")]:
            self.proxy.follow(ABORT)
            client, service = self.open(request)
            client.sendall(HIT)
            self.passes(service, client, consent + b"\x81\x00")
            self.expect(service, HIT)
            self.passes(client, service, HIT)
            client, service = self.open(request + b"\x16\x03early")
            self.passes(service, client, consent)
            client, service = self.open(request)
            client.sendall(HIT)
            self.passes(service, client, sized(b"HTTP/1.1 403 No\r\n", b"no"))
            self.expect(client, REFUSAL)

    def test_what_is_not_valid_http_1_passes_too(self):
        post = b"POST / HTTP/1.1\r\n"
        for _ in self.rules():
            for request in (b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", b"\x16\x03\x01\x02\x00", b"GET / HTTP/1.1\nHost: h\n\n",
                            b"GET /\r\n", post + b"No colon\r\n\r\n", post + b"Content-Length: x\r\n\r\n",
                            post + b"Content-Length: 1\r\nContent-Length: 2\r\n\r\nab",
                            post + b"Transfer-Encoding: chunked\r\n\r\nxyz\r\n", post + b"A: b\r\n " + b"c" * 9000 + b"\r\n\r\n"):
                client, service = self.open(request)
                self.passes(service, client, b"whatever")
                self.passes(client, service, HIT)
            for answer in (b"HTTP/1.1 200\r\n\r\n", b"ICY 200 OK\r\n\r\n", CHUNKED + b"xyz\r\n", OK + b"too long"):
                client, service = self.open(GET)
                self.passes(service, client, answer)
                self.passes(client, service, GET)
        self.open(b"HELLO")  # could become a request

    def test_an_endless_header_is_not_held(self):
        self.proxy.follow(ABORT)
        client = self.client()
        header = b"GET / HTTP/1.1\r\n" + b"X-Field: %s\r\n" % (b"x" * 1000) * 20_000
        before = self.proxy.peak_megabytes()
        with concurrent.futures.ThreadPoolExecutor() as threads:
            threads.submit(client.sendall, header)
            self.assertTrue(receive(self.accept(), len(header)) == header)
        self.used_little_memory_since(before)

    def test_an_abort_keeps_its_place_among_pipelined_requests(self):
        self.proxy.follow(ABORT)
        upload = b"POST /hit HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nab\r\n0\r\nX: y\r\n\r\n"
        client = self.client()
        client.sendall(GET + upload + GET)
        service = self.accept()
        for answer in (OK + REFUSAL, OK):
            self.expect(service, GET)
            service.sendall(OK)
            self.expect(client, answer)
        client.sendall(b"PUT /hit HTTP/1.1\r\nExpect: 100-Continue\r\nContent-Length: 2\r\n\r\n")
        self.expect(client, CONTINUE)
        client.sendall(b"ab" + b"GET /hit HTTP/1.0\r\n\r\n")
        self.assertRegex(receive(client), b"^" + REFUSAL + b"HTTP/1.0 429 ")
        self.assertEqual(receive(service), b"")
        self.assertEqual(self.proxy.touched(), 3)

    def test_a_lost_answer_follows_the_whole_request(self):
        self.proxy.follow({"kind": "response_loss"})
        client, service = self.open(b"PUT / HTTP/1.1\r\nExpect: 100-continue\r\nContent-Length: 2\r\n\r\n")
        self.passes(service, client, CONTINUE)
        self.passes(client, service, b"ab")
        self.assertEqual(self.proxy.touched(), 0)
        service.sendall(OK)
        self.assertEqual(receive(client), b"")
        self.assertEqual(self.proxy.touched(), 1)

    def test_a_delayed_request_arrives_whole_though_the_service_closed_meanwhile(self):
        self.proxy.follow(DELAY)
        client, service = self.open(GET)
        self.passes(service, client, OK)
        request = sized(b"POST /hit HTTP/1.1\r\n", b"body")
        client.sendall(request)
        client.shutdown(socket.SHUT_WR)
        wait_until(lambda: self.proxy.touched() == 1)
        service.shutdown(socket.SHUT_WR)
        self.assertEqual(receive(service), b"")
        self.proxy.follow(None)
        service = self.accept()
        self.assertEqual(receive(service), request)
        self.passes(service, client, OK)

    def test_requests_are_still_read_after_a_fault_on_the_stream(self):
        client, service = self.open(GET)
        self.passes(service, client, CHUNKED)
        self.proxy.follow({"kind": "delay", "down": True, "delay_s": LONG})
        service.sendall(b"0\r\n\r\n")
        wait_until(lambda: self.proxy.touched() == 1)
        self.proxy.follow(None)
        self.expect(client, b"0\r\n\r\n")
        self.is_still_read(client)

    def test_an_absent_service_is_a_bad_gateway(self):
        self.listener.shutdown(socket.SHUT_RDWR)
        client = self.client()
        for request in (GET, sized(b"PUT / HTTP/1.1\r\n", bytes(300_000))):
            client.sendall(request)
            self.expect(client, b"HTTP/1.1 502 Bad Gateway\r\nContent-Length: 0\r\n\r\n")
        self.is_still_read(client)

    def test_a_leaving_proxy_only_asks_to_close(self):
        client, service = self.open(GET)
        self.proxy.order("quit")
        service.sendall(CONTINUE + b"HTTP/1.1 200 OK\r\nconnection: keep-alive\r\n" + CHUNKED[17:] + b"1\r\na\r\n0\r\n\r\n")
        self.assertEqual(receive(client), CONTINUE + CHUNKED[:-2] + b"Connection: close\r\n\r\n1\r\na\r\n0\r\n\r\n")
        self.assertEqual(self.proxy.process.wait(PATIENCE), 0)

    def test_a_lie_changes_only_its_own_call(self):
        self.proxy.follow(LIE)
        calls = json.dumps([{"id": 1, "method": "other"}, {"id": 2, "method": "hit"}]).encode()
        spared = b'[ {"id": 1, "result": 123456789012345678901234567890.10},\n'
        truth, told = spared + b'{"id": 2, "result": 5} ]\n', spared + b'{"id":2,"result":"wrong"} ]\n'
        start = b"HTTP/1.1 200 OK\r\nx-a:b\r\n"
        client, service = self.open(chunked(b"POST / HTTP/1.1\r\n", calls))
        for answer in (chunked(start, truth), sized(start, truth), start + b"\r\n" + truth):
            self.passes(service, client, CONTINUE)
            service.sendall(answer)
            if answer.startswith(start + b"\r\n"):
                service.close()
                self.assertEqual(receive(client), sized(start, told))
                break
            self.expect(client, sized(start, told))
            client.sendall(sized(b"POST / HTTP/1.1\r\naccept-encoding: gzip\r\n", calls))
            self.expect(service, sized(b"POST / HTTP/1.1\r\n", calls))
        self.assertEqual(self.proxy.touched(), 3)

    def test_an_answer_that_cannot_carry_the_lie_passes(self):
        self.proxy.follow(LIE)
        call = sized(b"POST / HTTP/1.1\r\n", b'{"id": 1, "method": "hit"}')
        client, service = self.open(call)
        self.passes(service, client, CHUNKED + b"6\r\ndata: \r\n")
        for answer in (sized(OK[:17], b'{"id": 1, "result": 5}')[:-1], sized(OK[:17], b"[" * 500_000 + b"]" * 500_000),
                       sized(OK[:17], b'{"id": 1, "result": "%s"}' % (b"x" * (17 << 20)))):
            client, service = self.open(call)
            with concurrent.futures.ThreadPoolExecutor() as threads:
                got = threads.submit(receive, client)
                service.sendall(answer)
                service.close()
            self.assertTrue(got.result() == answer)
        self.assertEqual(self.proxy.touched(), 0)


def query(number, name):
    return struct.pack(">6H", number, 0x100, 1, 0, 0, 0) + bytes([len(name)]) + name + b"\0\0\1\0\1"


def framed(message):
    return struct.pack(">H", len(message)) + message


class Dns(Wire):
    flags = ["--dns"]
    rule = {"kind": "dns_answer", "names": ["hit"], "answer": "none", "delay_s": LONG}

    def test_a_query_can_have_many_answers_and_a_lie_comes_between_them(self):
        self.proxy.follow(self.rule)
        client, service = self.open(framed(query(1, b"zone")) + framed(query(2, b"other")) + framed(b""))
        answers = framed(b"a" * 700) + framed(b"b" * 300)
        for piece in (answers[:1], answers[1:800]):
            self.passes(service, client, piece)
        client.sendall(framed(query(3, b"hit")))
        wait_until(lambda: self.proxy.touched() == 1)
        self.passes(service, client, answers[800:])
        self.expect(client, framed(b"\0\3\x81\x83" + query(3, b"hit")[4:]))
        self.passes(service, client, answers)

    def test_a_slow_query_delays_no_other(self):
        self.proxy.follow({**self.rule, "answer": "slow"})
        client = self.client()
        client.sendall(framed(query(1, b"hit")) + framed(query(2, b"other")))
        service = self.accept()
        self.expect(service, framed(query(2, b"other")))
        self.proxy.follow(None)
        self.expect(service, framed(query(1, b"hit")))

    def test_a_datagram_gets_its_answer_though_the_proxy_leaves(self):
        resolver = self.enterContext(socket.socket(type=socket.SOCK_DGRAM))
        resolver.bind(("127.0.0.1", 0))
        resolver.settimeout(PATIENCE)
        proxy = Proxy(self, resolver.getsockname()[1], "--dns")
        proxy.follow(self.rule)
        client = self.enterContext(socket.socket(type=socket.SOCK_DGRAM))
        client.settimeout(PATIENCE)
        client.sendto(query(1, b"other"), ("127.0.0.1", proxy.port))
        asked, sender = resolver.recvfrom(512)
        self.assertEqual(asked, query(1, b"other"))
        proxy.order("quit")
        wait_until(lambda: not listens(proxy.port))
        resolver.sendto(b"a" * 4000, sender)
        self.assertEqual(client.recv(5000), b"a" * 4000)
        self.assertEqual(proxy.process.wait(PATIENCE), 0)

    def test_a_datagram_is_answered_from_the_address_that_was_asked(self):
        """The proxy listens on all addresses, so it gets a network of its own."""
        if not os.environ.get("IN_OWN_NETWORK"):
            unshare = ["unshare", "--map-root-user", "--net", "sh", "-c", 'ip link set lo up && exec "$@"', "sh"]
            if subprocess.run([*unshare, "true"], capture_output=True).returncode != 0:
                self.skipTest("no network namespace can be made here")
            subprocess.run([*unshare, sys.executable, __file__, self.id().removeprefix("__main__.")],
                           env={**os.environ, "IN_OWN_NETWORK": "1"}, check=True)
            return
        for everywhere in ("0.0.0.0", "[::]"):
            proxy = Proxy(self, self.listener.getsockname()[1], "--dns", listen=everywhere)
            proxy.follow(self.rule)
            client = self.enterContext(socket.socket(type=socket.SOCK_DGRAM))
            client.settimeout(PATIENCE)
            client.connect(("127.0.0.2", proxy.port))
            client.send(query(1, b"hit"))
            self.assertEqual(client.recv(512), b"\0\1\x81\x83" + query(1, b"hit")[4:])


if __name__ == "__main__":
    unittest.main()
