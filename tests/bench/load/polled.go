package main

import (
	"io"
	"net"
	"sync"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

const (
	batchSize  = 32 // datagrams read or written at once
	beatsApart = 10 // between two reads of a socket whose connection stands
)

type message struct {
	unix.Msghdr
	size uint32
}

type datagram struct {
	data []byte
	from *net.UDPAddr
}

// polledSocket is a socket that nobody waits at: one goroutine empties all of them in turn, and the
// kernel says when each datagram came. Hundreds of them leave the processor to the server, as
// people's phones do. Media go to `onMedia`; pion gets only STUN and DTLS.
type polledSocket struct {
	net.PacketConn // nil: no deadline is ever set
	mutex          sync.Mutex
	fd             int
	address        *net.UDPAddr
	connected      bool
	onMedia        func(packet []byte, came time.Time)
	others         chan datagram
}

// poller has one set of buffers for all sockets, which therefore stays in the CPU cache.
var poller struct {
	sync.Mutex
	sockets []*polledSocket
	heads   [batchSize]message
	parts   [batchSize]unix.Iovec
	from    [batchSize]unix.RawSockaddrInet4
	stamps  [batchSize]struct {
		unix.Cmsghdr
		came unix.Timespec
	}
	data [batchSize][1500]byte
}

func pollSockets() {
	p := &poller
	for i := range p.heads {
		p.parts[i] = unix.Iovec{Base: &p.data[i][0], Len: uint64(len(p.data[i]))}
		p.heads[i].Msghdr = unix.Msghdr{
			Name: (*byte)(unsafe.Pointer(&p.from[i])), Namelen: unix.SizeofSockaddrInet4,
			Iov: &p.parts[i], Iovlen: 1,
			Control: (*byte)(unsafe.Pointer(&p.stamps[i])), Controllen: uint64(unsafe.Sizeof(p.stamps[i]))}
	}
	for round := 0; ; round++ {
		time.Sleep(time.Until(began.Add(time.Duration(round) * beat)))
		p.Lock()
		sockets := p.sockets
		p.Unlock()
		for n, socket := range sockets {
			for socket.read((n+round)%beatsApart == 0) == batchSize {
			}
		}
	}
}

func newPolledSocket(onMedia func([]byte, time.Time)) (*polledSocket, error) {
	fd, err := unix.Socket(unix.AF_INET, unix.SOCK_DGRAM|unix.SOCK_NONBLOCK|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return nil, err
	}
	_ = unix.SetsockoptInt(fd, unix.SOL_SOCKET, unix.SO_RCVBUF, 4<<20)
	_ = unix.SetsockoptInt(fd, unix.SOL_SOCKET, unix.SO_TIMESTAMPNS, 1)
	if err := unix.Bind(fd, &unix.SockaddrInet4{Addr: [4]byte{127, 0, 0, 1}}); err != nil {
		return nil, err
	}
	own, err := unix.Getsockname(fd)
	if err != nil {
		return nil, err
	}
	s := &polledSocket{fd: fd, onMedia: onMedia, others: make(chan datagram, 64),
		address: &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1), Port: own.(*unix.SockaddrInet4).Port}}
	poller.Lock()
	poller.sockets = append(poller.sockets, s)
	poller.Unlock()
	return s, nil
}

// read takes one batch and returns its size. During the handshake it is always the socket's turn.
func (s *polledSocket) read(itsTurn bool) int {
	p := &poller
	s.mutex.Lock()
	if s.fd < 0 || (s.connected && !itsTurn) {
		s.mutex.Unlock()
		return 0
	}
	count, _, failed := unix.RawSyscall6(unix.SYS_RECVMMSG, uintptr(s.fd),
		uintptr(unsafe.Pointer(&p.heads[0])), batchSize, 0, 0, 0)
	s.mutex.Unlock()
	if failed != 0 {
		return 0
	}
	for i := range int(count) {
		data := p.data[i][:p.heads[i].size]
		if len(data) >= 12 && data[0]>>6 == 2 {
			s.onMedia(data, time.Unix(p.stamps[i].came.Unix()))
			continue
		}
		from := p.from[i]
		port := (*[2]byte)(unsafe.Pointer(&from.Port))
		s.pass(datagram{append([]byte(nil), data...),
			&net.UDPAddr{IP: from.Addr[:], Port: int(port[0])<<8 | int(port[1])}})
	}
	return int(count)
}

func (s *polledSocket) pass(one datagram) {
	select {
	case s.others <- one:
	default:
	}
}

// connect fixes the server's address, which saves the kernel a route lookup for each packet.
func (s *polledSocket) connect(ip net.IP, port int) error {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.connected = true
	return unix.Connect(s.fd, &unix.SockaddrInet4{Port: port, Addr: [4]byte(ip.To4())})
}

// send writes each packet as a datagram to the server. Returns how many the kernel took.
func (s *polledSocket) send(packets [][]byte) (sent int) {
	var heads [batchSize]message
	var parts [batchSize]unix.Iovec
	s.mutex.Lock()
	defer s.mutex.Unlock()
	for sent < len(packets) {
		some := packets[sent:min(len(packets), sent+batchSize)]
		for i, packet := range some {
			parts[i] = unix.Iovec{Base: &packet[0], Len: uint64(len(packet))}
			heads[i].Iov, heads[i].Iovlen = &parts[i], 1
		}
		count, _, failed := unix.RawSyscall6(unix.SYS_SENDMMSG, uintptr(s.fd),
			uintptr(unsafe.Pointer(&heads[0])), uintptr(len(some)), 0, 0, 0)
		if failed != 0 {
			break
		}
		sent += int(count)
	}
	return sent
}

func (s *polledSocket) ReadFrom(buffer []byte) (int, net.Addr, error) {
	one := <-s.others
	if one.from == nil {
		return 0, nil, io.EOF
	}
	return copy(buffer, one.data), one.from, nil
}

func (s *polledSocket) WriteTo(data []byte, address net.Addr) (int, error) {
	to := address.(*net.UDPAddr)
	s.mutex.Lock()
	defer s.mutex.Unlock()
	return len(data), unix.Sendto(s.fd, data, 0, &unix.SockaddrInet4{Port: to.Port, Addr: [4]byte(to.IP.To4())})
}

func (s *polledSocket) LocalAddr() net.Addr { return s.address }

func (s *polledSocket) Close() error {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	fd := s.fd
	s.fd = -1
	s.pass(datagram{})
	return unix.Close(fd)
}
